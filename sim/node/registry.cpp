#include "sim/node/registry.hpp"

#include <algorithm>
#include <utility>
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/base/suggest.hpp"
#include "sim/node/setting.hpp"

namespace netsplit {
namespace {

bool has_subject(const ProtocolInfo& protocol, const MainResult& result) {
  switch (result.kind) {
    case MainResult::Kind::time_in:
      return has_name(protocol.properties, result.of) || has_name(protocol.pair_properties, result.of);
    case MainResult::Kind::total: return has_name(protocol.totals, result.of);
    case MainResult::Kind::p99: return has_name(protocol.measures, result.of);
    case MainResult::Kind::spread: break;
  }
  return has_name(protocol.marks, result.of) && has_name(protocol.observations, result.field);
}

std::shared_ptr<const ProtocolInfo> checked_protocol(ProtocolInfo info) {
  constexpr Text kNoSubject{
      "the main_result of {0} names \"{1}\". Check that name, the kind and the field against what {0} declares",
      "el main_result de {0} nombra \"{1}\". Compruebe que {0} declara ese nombre con ese tipo, y también el campo"};
  if (info.main_result && !has_subject(info, *info.main_result))
    throw CheckFailed(say(kNoSubject, info.name, info.main_result->of));
  causes::check_settings(info);
  return std::make_shared<const ProtocolInfo>(std::move(info));
}

}  // namespace

FieldInfo::FieldInfo() = default;
FieldInfo::FieldInfo(const FieldInfo&) = default;
FieldInfo::FieldInfo(FieldInfo&&) noexcept = default;
FieldInfo& FieldInfo::operator=(const FieldInfo& other) { return *this = FieldInfo(other); }
FieldInfo& FieldInfo::operator=(FieldInfo&&) noexcept = default;
FieldInfo::~FieldInfo() = default;

ProtocolInfo::ProtocolInfo() = default;
ProtocolInfo::ProtocolInfo(const ProtocolInfo&) = default;
ProtocolInfo::ProtocolInfo(ProtocolInfo&&) noexcept = default;
ProtocolInfo& ProtocolInfo::operator=(const ProtocolInfo& other) { return *this = ProtocolInfo(other); }
ProtocolInfo& ProtocolInfo::operator=(ProtocolInfo&&) noexcept = default;
ProtocolInfo::~ProtocolInfo() = default;

void Registry::add(ProtocolInfo info) { protocols_.push_back(checked_protocol(std::move(info))); }

void Registry::add_lazily(std::string name, ProtocolInfo (*describe)()) {
  lazy_.push_back({std::move(name), describe, protocols_.size()});
  protocols_.emplace_back();
}

const std::shared_ptr<const ProtocolInfo>& Registry::described(const Lazy& lazy) const {
  std::shared_ptr<const ProtocolInfo>& protocol = protocols_[lazy.position];
  if (!protocol) protocol = checked_protocol(lazy.describe());
  INVARIANT(protocol->name == lazy.name, "the build has read the name that the protocol declares");
  return protocol;
}

void Registry::end_laziness() {
  const std::lock_guard lock(*lock_);
  for (const Lazy& lazy : lazy_) described(lazy);
  lazy_.clear();
}

void Registry::add_own(ProtocolInfo info) {
  end_laziness();
  std::erase_if(protocols_, [&](const auto& protocol) { return protocol->name == info.name; });
  add(std::move(info));
}

void Registry::add_programs(const LoadedPrograms& programs) {
  for (const LoadedProgram& program : programs) {
    end_laziness();
    std::erase_if(programs_, [&](const LoadedProgram& known) { return known.name == program.name; });
    programs_.push_back(program);
    for (auto& protocol : protocols_)
      if (program.resolver && protocol->tag == program.resolver->tag) protocol = program.resolver;
    if (!program.protocol) continue;
    std::erase_if(protocols_, [&](const auto& protocol) { return protocol->name == program.name; });
    protocols_.push_back(program.protocol);
  }
}

Registry registry_with(const LoadedPrograms& programs) {
  Registry registry = make_registry();
  registry.add_programs(programs);
  return registry;
}

std::string program_flags(const LoadedPrograms& programs) {
  std::string flags;
  for (const LoadedProgram& program : programs) flags += " --program " + shell_word(program.command);
  return flags;
}

void Registry::leave_out(std::string name) { left_out_.push_back(std::move(name)); }

std::shared_ptr<const ProtocolInfo> Registry::find(std::string_view name) const {
  const std::lock_guard lock(*lock_);
  for (const Lazy& lazy : lazy_)
    if (lazy.name == name) return described(lazy);
  for (const auto& protocol : protocols_)
    if (protocol && protocol->name == name) return protocol;
  if (std::find(left_out_.begin(), left_out_.end(), name) != left_out_.end()) throw ProtocolLeftOut{};
  return nullptr;
}

const std::vector<std::shared_ptr<const ProtocolInfo>>& Registry::all() const {
  if (!left_out_.empty()) throw ProtocolLeftOut{};
  const std::lock_guard lock(*lock_);
  for (const Lazy& lazy : lazy_) described(lazy);
  return protocols_;
}

Registry::Protocols Registry::called(std::string_view word) const {
  const auto rank = [&](const auto& protocol) {
    return synonym_rank(word, protocol->name, protocol->synonyms);
  };
  Protocols found = all();
  std::erase_if(found, [&](const auto& protocol) { return !rank(protocol); });
  std::ranges::stable_sort(found, {}, rank);
  return found;
}

std::vector<std::string> Registry::names() const {
  std::vector<std::string> names = left_out_;
  names.reserve(left_out_.size() + protocols_.size());
  const std::lock_guard lock(*lock_);
  for (const auto& protocol : protocols_)
    if (protocol) names.push_back(protocol->name);
  for (const Lazy& lazy : lazy_)
    if (!protocols_[lazy.position]) names.push_back(lazy.name);
  std::sort(names.begin(), names.end());
  return names;
}

}  // namespace netsplit
