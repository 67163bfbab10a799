# Writes what a program of one's own gives as the commit that it was built from: a hash of its protocols and strategies.
set(all "")
foreach(source IN LISTS SOURCES)
  file(SHA256 "${source}" hash)
  string(APPEND all "${hash}")
endforeach()
string(SHA256 hash "${all}")
string(SUBSTRING "${hash}" 0 10 hash)
file(WRITE "${OUTPUT}" "#include \"sim/run/version.hpp\"

namespace netsplit {
std::string_view commit() { return \"own ${hash}\"; }
}  // namespace netsplit
")
