#include "sim/scenario/overrides.hpp"

#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/node/population.hpp"
#include "sim/node/registry.hpp"
#include "sim/scenario/params.hpp"
#include "sim/scenario/program_defaults.hpp"
#include "sim/scenario/sentences.hpp"
#include "sim/scenario/title.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

namespace netsplit {
namespace {

constexpr Text kSetNoName{"there is no name before '='", "no hay nombre antes de '='"};
constexpr Text kSetHint{
    "write NAME=VALUE. NAME is a param, protocol.parameter, group/protocol.parameter or /pointer",
    "escriba NOMBRE=VALOR. NOMBRE es un param, protocolo.parámetro, grupo/protocolo.parámetro o "
    "/puntero"};
constexpr Text kSetUnknownParam{"there is no param {}", "no existe el parámetro {}"};
constexpr Text kSetParameterHint{"for a parameter of a protocol, write the protocol before it: {}",
                                 "si es un parámetro de un protocolo, escriba delante el protocolo: {}"};
constexpr Text kSetUnknownGroup{"there is no group {}", "no existe el grupo {}"};
constexpr Text kSetUnknownLayer{"no node there runs the protocol {}",
                                "ningún nodo del escenario ejecuta el protocolo {}"};
constexpr Text kSetMeant{"the param {0} has the value {1}: write {1}.{2}",
                         "el parámetro {0} vale {1}: escriba {1}.{2}"};
constexpr Text kSetInsideParam{"{0} is a param: write /params/{0}/{1}",
                               "{0} es un parámetro: escriba /params/{0}/{1}"};
constexpr Text kVariantUnknown{"there is no variant {}", "no existe la variante {}"};
constexpr Text kSetNoValue{"there is no '='", "falta el '='"};
constexpr Text kKindOfScenario{"a scenario, which is an object", "un escenario, que es un objeto"};

/// Settings of variants that are not chosen are looked up, so that a wrong name is found at once; of
/// more than these a wrong name is found when the variant is read.
constexpr std::size_t kMostLookedAt = 10'000;

/// Everything in the value came from there.
void mark_origin(Json& value, Place place) {
  value.set_place(place);
  if (value.is_array()) {
    for (Json& item : value.items()) mark_origin(item, place);
  } else if (value.is_object()) {
    for (JsonMember& member : value.members()) {
      member.key_place = place;
      mark_origin(member.value, place);
    }
  }
}

/// Adds or replaces a member, and remembers where its name came from.
void put(Json& object, const std::string& name, Json value, Place place) {
  const bool there = object.find(name) != nullptr;
  object.add(name, std::move(value));
  if (there) return;
  object.members().back().key_place = place;
}

/// A pointer may have made objects on its way: their names came from where its value did.
void mark_new_names(Json& tree, std::string_view pointer, Place place) {
  Json* at = &tree;
  while (!pointer.empty()) {
    pointer.remove_prefix(1);
    const auto end = std::min(pointer.find('/'), pointer.size());
    const auto step = pointer.substr(0, end);
    pointer.remove_prefix(end);
    if (!at->is_object()) return;  // what a list holds has no name
    auto& members = at->members();
    const auto member = std::find_if(members.begin(), members.end(), [&](const JsonMember& m) {
      return pointer_to("", m.key).substr(1) == step;
    });
    if (member == members.end()) return;
    if (member->key_place == Place{}) member->key_place = place;
    if (member->value.place() == Place{}) member->value.set_place(place);
    at = &member->value;
  }
}

bool is_layer(const Json& entry, std::string_view name) {
  if (entry.is_string()) return entry.text() == name;
  if (!entry.is_object() || entry.members().size() != 1) return false;
  const JsonMember& member = entry.members().front();
  const Json* as = member.value.find("as");
  return as != nullptr && as->is_string() ? as->text() == name : member.key == name;
}

/// Whatever it is called there.
bool is_protocol(const Json& entry, std::string_view name) {
  return entry.is_object() && entry.members().size() == 1 && entry.members().front().key == name;
}

std::string layer_name(const Json& entry) {
  if (entry.is_string()) return entry.text();
  if (!entry.is_object() || entry.members().size() != 1) return "";
  const Json* as = entry.members().front().value.find("as");
  return as != nullptr && as->is_string() ? as->text() : entry.members().front().key;
}

/// The parameters of an entry of a stack; a bare name becomes an object that has none.
Json& parameters_of(Json& entry) {
  if (entry.is_string()) {
    const std::string name = entry.text();
    const Place at = entry.place();
    entry = Json::object();
    entry.set_place(at);
    Json parameters = Json::object();
    parameters.set_place(at);
    put(entry, name, std::move(parameters), at);
  }
  return entry.members().front().value;
}

/// One setting and whoever made it: a flag, or a line of a variant.
class Setter {
 public:
  Setter(Json& tree, std::function<void(UserText, UserText)> error) : tree_(tree), error_(std::move(error)) {}

  /// `place`: where the value came from. Without `write` the name is only checked.
  void set(std::string_view name, const Json& value, Place place, bool write) {
    if (name.empty()) return error_(say(kSetNoName), say(kSetHint));
    if (name.front() == '/') return set_pointer(name, value, place, write);
    if (name.find('.') == std::string_view::npos) return set_param(name, value, place, write);
    set_layer(name, value, place, write);
  }

 private:
  void set_pointer(std::string_view pointer, const Json& value, Place place, bool write) {
    if (!write) return;
    if (const auto why = tree_.set(pointer, value)) return error_(*why, {});
    mark_new_names(tree_, pointer, place);
  }

  void set_param(std::string_view name, const Json& value, Place place, bool write) {
    Json* params = tree_.find("params");
    if (params != nullptr && params->find(name) != nullptr) {
      if (write) put(*params, std::string(name), value, place);
      return;
    }
    std::vector<std::string> known;
    if (params != nullptr && params->is_object()) {
      for (const JsonMember& member : params->members()) known.push_back(member.key);
    }
    const UserText typo = near(name, known, {});
    error_(say(kSetUnknownParam, shown(name)), typo.empty() ? parameter_hint(name) : typo);
  }

  /// How a name is written if it is a parameter of one of the scenario's protocols.
  UserText parameter_hint(std::string_view name) {
    const Registry registry = make_registry();
    std::set<std::string> seen;
    std::vector<std::string> examples;
    if (Json* nodes = tree_.find("nodes"); nodes != nullptr && nodes->is_object())
      each_entry(*nodes, {}, false, [&](const Json& entry) {
        if (layer_name(entry).empty() || !seen.insert(layer_name(entry)).second) return;
        const auto protocol = registry.find(entry.is_string() ? entry.text() : entry.members().front().key);
        // A library's caller may have a registry with further protocols.
        if (protocol == nullptr) return examples.push_back(layer_name(entry) + "." + std::string(name));
        for (const FieldInfo& field : protocol->parameters)
          if (synonym_rank(name, field.name, field.synonyms))
            examples.push_back(layer_name(entry) + "." + field.name);
      });
    if (examples.empty()) return say(kSetHint);
    return say(kSetParameterHint, fmt::format("{}", fmt::join(examples, ", ")));
  }

  /// What stands there: where the file says "$name", the value of that parameter. With `for_itself` it is
  /// copied there first, as others use it too.
  Json& meant_by(Json& value, bool for_itself) {
    if (!value.is_string() || !value.text().starts_with('$')) return value;
    Json* params = tree_.find("params");
    Json* param = params == nullptr ? nullptr : params->find(std::string_view(value.text()).substr(1));
    if (param == nullptr) return value;
    if (!for_itself) return *param;
    return value = Json(*param);
  }

  /// Calls f(entry) for those of the stacks of one group; of all if it is empty.
  template <class F>
  void each_entry(Json& nodes, std::string_view group, bool for_itself, F&& f) {
    for (JsonMember& member : nodes.members()) {
      if (!group.empty() && member.key != group) continue;
      Json* written = member.value.find("stack");
      if (written == nullptr) continue;
      Json& stack = meant_by(*written, for_itself);
      if (!stack.is_array()) continue;
      for (Json& one : stack.items()) f(meant_by(one, for_itself));
    }
  }

  /// The fields of the alternative that a parameter has chosen, or has by default. Null if it is no choice.
  Json* choice_in(Json& parameters, const ParameterName& name, bool for_itself) {
    if (parameters.find(name.parameter) == nullptr)
      if (const std::string usual = default_choice(name, parameters); !usual.empty())
        put(parameters, name.parameter, Json(usual), parameters.place());
    Json* const written = parameters.find(name.parameter);
    if (written == nullptr) return nullptr;
    Json& choice = meant_by(*written, for_itself);
    if (!choice.is_string() && !(choice.is_object() && choice.members().size() == 1)) return nullptr;
    Json& fields = meant_by(parameters_of(choice), for_itself);
    return fields.is_object() ? &fields : nullptr;
  }

  void set_layer(std::string_view name, const Json& value, Place place, bool write) {
    const auto slash = name.find('/');
    const auto group = slash == std::string_view::npos ? std::string_view() : name.substr(0, slash);
    const auto rest = slash == std::string_view::npos ? name : name.substr(slash + 1);
    const auto dot = rest.find('.');
    const auto layer = rest.substr(0, dot);
    const std::string parameter(dot == std::string_view::npos ? std::string_view() : rest.substr(dot + 1));
    std::vector<std::string> groups, layers;
    Json* nodes = tree_.find("nodes");
    if (nodes == nullptr || !nodes->is_object()) return;  // reported by the reader
    for (const JsonMember& member : nodes->members()) groups.push_back(member.key);
    bool is_name = false, is_of_protocol = false;
    each_entry(*nodes, group, false, [&](const Json& entry) {
      layers.push_back(layer_name(entry));
      is_name = is_name || is_layer(entry, layer);
      is_of_protocol = is_of_protocol || is_protocol(entry, layer);
    });
    const bool for_itself = write && !group.empty();
    if (write && (is_name || is_of_protocol))
      each_entry(*nodes, group, for_itself, [&](Json& entry) {
        // Where nothing has that name, all that are of the protocol are meant, whatever they are called.
        if (!(is_name ? is_layer(entry, layer) : is_protocol(entry, layer))) return;
        Json& parameters = meant_by(parameters_of(entry), for_itself);
        if (!parameters.is_object()) return;
        const std::size_t inner = parameter.find('.');
        Json* const choice =
            inner == std::string::npos
                ? nullptr
                : choice_in(parameters, {entry.members().front().key, parameter.substr(0, inner)},
                            for_itself);
        if (choice != nullptr) put(*choice, parameter.substr(inner + 1), value, place);
        else put(parameters, parameter, value, place);
      });
    if (is_name || is_of_protocol) return;
    if (slash != std::string_view::npos && std::find(groups.begin(), groups.end(), group) == groups.end()) {
      return error_(say(kSetUnknownGroup, shown(group)), near(group, groups, {}));
    }
    const Json* params = tree_.find("params");
    const Json* param = params == nullptr ? nullptr : params->find(layer);
    const std::string meant = param == nullptr ? "" : layer_name(*param);
    if (std::find(layers.begin(), layers.end(), meant) != layers.end())
      return error_(say(kSetUnknownLayer, shown(layer)), say(kSetMeant, layer, meant, parameter));
    if (param != nullptr) {
      std::string path(parameter);
      std::replace(path.begin(), path.end(), '.', '/');
      return error_(say(kSetUnknownLayer, shown(layer)), say(kSetInsideParam, layer, path));
    }
    error_(say(kSetUnknownLayer, shown(layer)), near(layer, layers, {}));
  }

  static UserText near(std::string_view typed, const std::vector<std::string>& known, const Text& otherwise) {
    if (const auto name = nearest(typed, known)) return say(sentence::read_did_you_mean, shown(*name));
    return otherwise.empty() ? UserText{} : say(otherwise);
  }

  Json& tree_;
  std::function<void(UserText, UserText)> error_;
};

/// Makes a setter that reports what is wrong with a member of a variant's `set`.
Setter setter_of_variant(Json& tree, const std::string& file, const JsonMember& variant,
                         const JsonMember& setting, Problems& problems) {
  return Setter(tree, [&](UserText message, UserText hint) {
    Problem problem;
    problem.file = file;
    problem.place = setting.key_place;
    problem.pointer = pointer_to(pointer_to(pointer_to("/variants", variant.key), "set"), setting.key);
    problem.message = std::move(message);
    problem.hint = std::move(hint);
    problems.add(std::move(problem));
  });
}

void apply_settings(Json& tree, const std::string& file, const JsonMember& variant, bool write,
                    Problems& problems) {
  const Json* set = variant.value.find("set");
  if (set == nullptr) return;
  if (!set->is_object()) {
    Problem problem;
    problem.file = file;
    problem.place = set->place();
    problem.pointer = pointer_to(pointer_to("/variants", variant.key), "set");
    problem.message = say(sentence::read_expected, sentence::kind_of_object, kind_name(set->kind()));
    return problems.add(std::move(problem));
  }
  const auto set_all = [&](Json& in, bool writes, Problems& found) {
    for (const JsonMember& setting : set->members())
      setter_of_variant(in, file, variant, setting, found)
          .set(setting.key, setting.value, setting.key_place, writes);
  };
  if (write) return set_all(tree, true, problems);
  Problems alone;
  set_all(tree, false, alone);
  if (alone.empty()) return;
  // One may need what another sets.
  Json copy = tree;
  set_all(copy, true, problems);
}

Json* expectation_named(Json& tree, std::string_view name) {
  Json* all = tree.find("expect");
  if (all == nullptr || !all->is_array()) return nullptr;
  for (Json& expectation : all->items()) {
    const Json* own = expectation.find("name");
    if (own != nullptr && own->is_string() && own->text() == name) return &expectation;
  }
  return nullptr;
}

void apply_verdicts(Json& tree, const JsonMember& variant) {
  const Json* holds = variant.value.find("holds");
  for (std::size_t i = 0; holds != nullptr && holds->is_array() && i < holds->items().size(); ++i) {
    const Json& name = holds->items()[i];
    Json* expectation = name.is_string() ? expectation_named(tree, name.text()) : nullptr;
    if (expectation == nullptr) continue;
    auto& members = expectation->members();
    members.erase(
        std::remove_if(members.begin(), members.end(), [](const JsonMember& m) { return m.key == "fails"; }),
        members.end());
  }
  const auto fail = [&](std::string_view name, Json why, Place place) {
    if (Json* expectation = expectation_named(tree, name)) put(*expectation, "fails", std::move(why), place);
  };
  const Json* fails = variant.value.find("fails");
  if (fails == nullptr) return;
  if (fails->is_object()) {
    for (const JsonMember& member : fails->members()) fail(member.key, member.value, member.key_place);
  } else if (fails->is_array()) {
    const UserText why = say(sentence::variant_fails_here, variant.key);
    for (const Json& name : fails->items()) {
      Json both = Json::object();
      both.add("en", why.en).add("es", why.es);
      mark_origin(both, name.place());
      if (name.is_string()) fail(name.text(), std::move(both), name.place());
    }
  }
}

Problem problem_of_flag(std::string flag, UserText message, UserText hint) {
  Problem problem;
  problem.file = std::move(flag);
  problem.message = std::move(message);
  problem.hint = std::move(hint);
  return problem;
}

void apply_variant(Json& tree, const std::string& file, const std::string& chosen, Problems& problems) {
  const Json* variants = tree.find("variants");
  std::vector<std::string> known;
  std::vector<Called> called;
  if (variants != nullptr && variants->is_object()) {
    // Copied: settings may replace any part of the tree.
    const std::vector<JsonMember> all = variants->members();
    std::size_t looked_at = 0;
    for (const JsonMember& variant : all) {
      known.push_back(variant.key);
      called.push_back({variant.key, title_in(variant.value, variant.key)});
      const Json* set = variant.value.find("set");
      if (set != nullptr && set->is_object()) looked_at += set->members().size();
      const bool write = variant.key == chosen;
      if (write || looked_at <= kMostLookedAt) apply_settings(tree, file, variant, write, problems);
      if (variant.key == chosen) apply_verdicts(tree, variant);
    }
  }
  if (chosen.empty() || chosen == kBaseVariant ||
      std::find(known.begin(), known.end(), chosen) != known.end())
    return;
  problems.add(problem_of_flag("--variant " + chosen, say(kVariantUnknown, shown(chosen)),
                               names_to_choose(chosen, called)));
}

void apply_flag(Json& tree, std::string_view setting, std::size_t flag, const std::string& name,
                Problems& problems) {
  const auto equals = setting.find('=');
  const auto error = [&](UserText message, UserText hint) {
    problems.add(problem_of_flag(name, std::move(message), std::move(hint)));
  };
  if (equals == std::string_view::npos) return error(say(kSetNoValue), say(kSetHint));
  Json value = value_of_setting(setting.substr(equals + 1));
  mark_origin(value, place_of_flag(flag));
  Setter(tree, error).set(setting.substr(0, equals), value, place_of_flag(flag), true);
}

}  // namespace

std::optional<Effective> apply(const Json& root, const std::string& file, const Overrides& overrides,
                               Problems& problems) {
  if (!root.is_object()) {
    Problem problem;
    problem.file = file;
    problem.place = root.place();
    problem.message = say(sentence::read_expected, kKindOfScenario, kind_name(root.kind()));
    problems.add(std::move(problem));
    return {};
  }
  Effective effective;
  effective.tree = root;
  apply_variant(effective.tree, file, overrides.variant, problems);
  for (const std::string& setting : overrides.sets) {
    effective.flags.push_back("--set " + setting);
    apply_flag(effective.tree, setting, effective.flags.size() - 1, effective.flags.back(), problems);
  }
  substitute_params(effective.tree, file, effective.flags, problems);
  return effective;
}

Json with_one_variant(const Json& root, std::string_view variant) {
  const Json* const variants = root.find("variants");
  const Json* const chosen = variants == nullptr ? nullptr : variants->find(variant);
  if (chosen == nullptr && (variants == nullptr || (!variant.empty() && variant != kBaseVariant)))
    return root;
  Json tree = Json::object();
  for (const JsonMember& member : root.members()) {
    tree.members().push_back({member.key, member.key_place, {}, member.repeated});
    Json& value = tree.members().back().value;
    if (&member.value != variants) value = member.value;
    else if (chosen == nullptr) value = Json::object();
    else value = Json{{variant, *chosen}};
  }
  return tree;
}

}  // namespace netsplit
