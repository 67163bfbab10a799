#include "sim/clusters/config/host_files.hpp"

#include <algorithm>
#include <array>
#include <functional>

#include "sim/clusters/config/database_reader.hpp"
#include "sim/clusters/config/formats.hpp"

namespace netsplit::config {
namespace {

/// Only the file of one process has such a key.
constexpr std::pair<Family, std::string_view> kKeysOfOneHost[] = {
    {Family::redis, "bind"},       {Family::redis, "port"},        {Family::redis, "replicaof"},
    {Family::redis, "slaveof"},    {Family::redis, "dir"},         {Family::redis, "replica-announce-ip"},
    {Family::redis, "myid"},       {Family::redis, "announce-ip"}, {Family::repmgr, "node_id"},
    {Family::repmgr, "node_name"}, {Family::patroni, "scope:"},    {Family::patroni, "connect_address:"},
    {Family::patroni, "data_dir:"}};

bool has_line(const DatabaseFile& file, const std::function<bool(const std::vector<std::string>&)>& fits) {
  return std::ranges::any_of(statements_of(file.source.text),
                             [&](const Statement& line) { return fits(conf_words(line.text)); });
}

bool is_of_sentinel(const DatabaseFile& file) {
  return has_line(file, [](const auto& words) { return words[0] == "sentinel"; });
}

bool is_of_one_host(const DatabaseFile& file, const std::vector<DatabaseFile>& all) {
  const auto names_host = [&](const auto& words) {
    const std::string_view key = words[words[0] == "sentinel" ? 1 : 0];
    return std::ranges::contains(kKeysOfOneHost, std::pair(file.family, key));
  };
  const auto includes_it = [&](const DatabaseFile& other) {
    return &other != &file &&
           has_line(other, [&](const auto& words) { return includes_file(words, file.name()); });
  };
  const auto is_namesake = [&](const DatabaseFile& other) {
    return &other != &file &&
           std::filesystem::path(other.name()).filename() == std::filesystem::path(file.name()).filename();
  };
  // A sentinel refuses a second such line for a primary. Alone, the line is a change of the quorum.
  const bool monitors = has_line(file, [](const auto& words) { return words[1] == "monitor"; }) &&
                        statements_of(file.source.text).size() > 1;
  return (has_line(file, names_host) || monitors || std::ranges::any_of(all, is_namesake)) &&
         std::ranges::none_of(all, includes_it);
}

}  // namespace

std::vector<HostFiles> files_by_host(const std::vector<DatabaseFile>& files) {
  // The positions of the servers' files, and of the sentinels'.
  std::array<std::vector<std::size_t>, 2> kinds;
  for (std::size_t f = 0; f < files.size() && files.size() > 1; ++f)
    if (is_of_one_host(files[f], files)) kinds.at(is_of_sentinel(files[f]) ? 1 : 0).push_back(f);
  // Every other kind keeps its first file.
  const auto with = [&](std::size_t chosen) {
    HostFiles one{files};
    for (const std::vector<std::size_t>& kind : kinds) {
      if (kind.size() < 2) continue;
      const std::size_t counting = std::ranges::contains(kind, chosen) ? chosen : kind.front();
      for (const std::size_t f : kind) one.files[f].is_of_other_host = f != counting;
      if (counting == chosen || chosen == files.size())
        one.chosen += (one.chosen.empty() ? "" : ", ") + files[counting].name();
    }
    return one;
  };
  std::vector<HostFiles> all{with(files.size())};
  for (const std::vector<std::size_t>& kind : kinds)
    for (std::size_t k = 1; k < kind.size(); ++k) all.push_back(with(kind[k]));
  return all;
}

}  // namespace netsplit::config
