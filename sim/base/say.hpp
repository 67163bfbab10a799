#pragma once
// Fills the gaps of a sentence in both languages at once. The gaps are fmt's: {} or {0}, so that a
// translation may change their order. Words may follow a number: "{0} {0:run was|runs were} lost".

#include "sim/base/text.hpp"

#include <fmt/format.h>

#include <initializer_list>
#include <string>
#include <string_view>
#include <type_traits>

namespace netsplit {

/// Of "run|runs" what goes with a number that people see as `shown`: "run" with "1"; a third part with "0".
std::string_view counted(std::string_view shown, std::string_view one_and_many);

/// The sentence with each {0:one|many} replaced by what goes with that argument. What is chosen may have gaps
/// itself: "{0:one run|all {0} runs}".
std::string choose_counted(std::string_view sentence, std::initializer_list<bool> is_one);

/// Whether people see this argument as 1, be it a number or its text.
template <class A>
bool shows_as_one(const A& argument) {
  if constexpr (std::is_arithmetic_v<A>) {
    return argument == A{1};
  } else if constexpr (std::is_convertible_v<const A&, std::string_view>) {
    return std::string_view(argument) == "1";
  } else if constexpr (std::is_same_v<A, UserText>) {
    return argument.en == "1";
  } else {
    return false;
  }
}

/// An argument as one language shows it: texts are chosen, all else stays as it is.
template <class A>
decltype(auto) in_language(Language language, const A& argument) {
  if constexpr (std::is_same_v<A, Text> || std::is_same_v<A, UserText>) {
    return argument.in(language);
  } else {
    return (argument);
  }
}

namespace detail {

/// Fills the gaps of a sentence. It does not depend on the types of the arguments, so it is compiled once.
std::string fill_gaps(std::string_view sentence, std::initializer_list<bool> is_one,
                      fmt::format_args arguments);

/// Refers to the arguments, which may be temporaries of the caller's expression. fmt 10 accepts only lvalues.
template <class... A>
auto gap_arguments(const A&... arguments) {
  return fmt::make_format_args(arguments...);
}

}  // namespace detail

/// The sentence in one language. Throws fmt::format_error when the sentence has a gap too many.
template <class... A>
std::string format(Language language, const Text& sentence, const A&... arguments) {
  return detail::fill_gaps(sentence.in(language), {shows_as_one(arguments)...},
                           detail::gap_arguments(in_language(language, arguments)...));
}

/// The sentence in both languages. An argument may be a Text or a UserText itself.
template <class... A>
UserText say(const Text& sentence, const A&... arguments) {
  return {format(Language::english, sentence, arguments...),
          format(Language::spanish, sentence, arguments...)};
}

}  // namespace netsplit
