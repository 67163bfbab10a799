# Prints "FOLDER NAME" for each protocol. The arguments are headers in sim/protocols/; only FOLDER/FOLDER.hpp is read.
# Scenarios use NAME, which can differ from the folder: replicated_register defines "register".
# NAME is the `name` of the last struct that also declares `about`. Default: the folder's name, with hyphens.
BEGIN {
  for (i = 1; i < ARGC; ++i) {
    count = split(ARGV[i], path, "/")
    folder = path[count - 1]
    if (path[count] != folder ".hpp") continue
    protocol = folder
    gsub(/_/, "-", protocol)
    name = has_about = ""
    while ((getline < ARGV[i]) > 0) {
      if (/^(struct|class) /) name = has_about = ""
      if (!name && /static constexpr .* name *[={] *"/ && split($0, quoted, "\"")) name = quoted[2]
      if (/static constexpr .*Text about/) has_about = 1
      if (name && has_about) protocol = name
    }
    close(ARGV[i])
    print folder, protocol
  }
}
