#include "sim/base/read_file.hpp"

#include <array>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <system_error>

#include "sim/base/say.hpp"

namespace netsplit {
namespace {

constexpr Text kFileNoPermission{"there is no permission to read this file",
                                 "no hay permiso para leer este archivo"};
constexpr Text kFileUnreadable{"the file cannot be read: {}", "no se puede leer el archivo: {}"};
constexpr Text kFileIsDirectory{"this is a directory, not a file", "es un directorio, no un archivo"};
constexpr Text kFileIsPipe{"this is not a regular file", "no es un archivo normal"};
constexpr Text kFileTooLarge{"the file is larger than {}, which is the limit",
                             "el archivo ocupa más de {}, que es el límite"};

std::unexpected<ReadError> unreadable_file(UserText why) {
  return std::unexpected(ReadError{ReadError::Kind::unreadable, std::move(why)});
}

std::unexpected<ReadError> unreadable_file(int error) {
  if (error == EACCES || error == EPERM) return unreadable_file(say(kFileNoPermission));
  return unreadable_file(say(kFileUnreadable, std::generic_category().message(error)));
}

std::expected<std::string, ReadError> read_to_end(std::FILE* file, std::size_t most_bytes) {
  std::string bytes;
  std::array<char, 16'384> block{};
  while (std::feof(file) == 0) {
    bytes.append(block.data(), std::fread(block.data(), 1, block.size(), file));
    if (std::ferror(file) != 0) return unreadable_file(errno);
    if (bytes.size() > most_bytes) return std::unexpected(larger_than(most_bytes));
  }
  return bytes;
}

}  // namespace

ReadError larger_than(std::size_t most_bytes) {
  constexpr std::size_t kMebibyte = std::size_t{1} << 20U;
  const std::string limit = most_bytes % kMebibyte == 0 ? fmt::format("{} MiB", most_bytes / kMebibyte)
                                                        : fmt::format("{} bytes", most_bytes);
  return {ReadError::Kind::too_large, say(kFileTooLarge, limit)};
}

std::expected<std::string, ReadError> read_file(const std::string& path, ReadLimits limits) {
  namespace fs = std::filesystem;
  if (limits.takes_pipes && path == "-") return read_to_end(stdin, limits.most_bytes);
  std::error_code error;
  const fs::file_status status = fs::status(path, error);
  if (status.type() == fs::file_type::not_found)
    return std::unexpected(ReadError{ReadError::Kind::missing, say(kFileMissing)});
  if (error) return unreadable_file(error.value());
  if (fs::is_directory(status)) return unreadable_file(say(kFileIsDirectory));
  if (!fs::is_regular_file(status) && !limits.takes_pipes) return unreadable_file(say(kFileIsPipe));
  if (const auto size = fs::file_size(path, error); !error && size > limits.most_bytes)
    return std::unexpected(larger_than(limits.most_bytes));
  const auto close = [](std::FILE* open) { std::fclose(open); };
  const std::unique_ptr<std::FILE, decltype(close)> file(std::fopen(path.c_str(), "rb"));
  if (!file) return unreadable_file(errno);
  return read_to_end(file.get(), limits.most_bytes);
}

std::expected<std::string, ReadError> read_text_file(const std::string& path, ReadLimits limits) {
  return read_file(path, limits).and_then([](const std::string& bytes) { return decode_text(bytes); });
}

}  // namespace netsplit
