#pragma once
// Splits a selection of nodes, such as "any 2 of a..e", into its words and signs.

#include <cstddef>
#include <string_view>

#include "sim/base/ascii.hpp"

namespace netsplit::selection_pieces {

inline bool is_space(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; }
inline bool is_word_char(char c) {
  return is_letter(c) || is_digit(c) || c == '_' || static_cast<unsigned char>(c) >= 0x80U;
}

/// One piece of a text: a word, a number, "40%", "..", or a single character. Empty at the end.
struct Piece {
  std::string_view text;
  std::size_t offset = 0;

  bool is(std::string_view what) const { return text == what; }
  bool is_word() const { return !text.empty() && is_word_char(text[0]) && !is_digit(text[0]); }
  bool is_number() const { return !text.empty() && is_digit(text[0]) && text.back() != '%'; }
  bool is_percentage() const { return !text.empty() && is_digit(text[0]) && text.back() == '%'; }
};

class Pieces {
 public:
  explicit Pieces(std::string_view text) : text_(text) { next(); }
  const Piece& here() const { return here_; }
  Piece take() {
    const Piece taken = here_;
    next();
    return taken;
  }
  bool take(std::string_view what) {
    if (!here_.is(what)) return false;
    next();
    return true;
  }
  /// The piece after the one that is here.
  Piece ahead() const {
    Pieces copy = *this;
    copy.next();
    return copy.here_;
  }

 private:
  void next() {
    while (at_ < text_.size() && is_space(text_[at_])) ++at_;
    const std::size_t begin = at_;
    if (at_ < text_.size()) at_ += length(text_.substr(at_));
    here_ = Piece{text_.substr(begin, at_ - begin), begin};
  }

  static std::size_t length(std::string_view text) {
    std::size_t end = 0;
    if (is_digit(text[0])) {
      while (end < text.size() && is_digit(text[end])) ++end;
      if (end + 1 < text.size() && text[end] == '.' && is_digit(text[end + 1])) {
        do ++end;
        while (end < text.size() && is_digit(text[end]));
      }
      return end < text.size() && text[end] == '%' ? end + 1 : end;
    }
    if (text.substr(0, 2) == "..") return 2;
    if (!is_word_char(text[0])) return 1;
    // A hyphen belongs to a word only between its characters: "a - c" and "a->b" are three pieces.
    while (end < text.size() && (is_word_char(text[end]) || (text[end] == '-' && end + 1 < text.size() &&
                                                             is_word_char(text[end + 1])))) {
      ++end;
    }
    return end;
  }

  std::string_view text_;
  std::size_t at_ = 0;
  Piece here_;
};

}  // namespace netsplit::selection_pieces
