#pragma once
// Text files as editors save them.

#include <string>
#include <string_view>

namespace netsplit {

/// The bytes of a text file as UTF-8: UTF-16, of either byte order, is converted, and byte order marks
/// before it are left out. Everything else comes back as it is, also what is no text at all. O(bytes).
std::string as_utf8(std::string bytes);

/// Reads each byte that is no UTF-8 as Windows-1252, in which spreadsheets on Windows save CSV. O(bytes).
std::string from_windows_1252(std::string_view bytes);

/// Takes the first line off a text and returns it without its end, which may be LF, CR LF or, as on old Macs,
/// CR.
std::string_view take_line(std::string_view& text);

}  // namespace netsplit
