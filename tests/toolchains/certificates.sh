# Lets a second system in a folder reach conda-forge as the host does.

# trust_like_host FOLDER: copies the host's own certificates, such as that of a proxy. The package ca-certificates reads them
# when it is installed.
trust_like_host() {
  mkdir -p -- "$1/usr/local/share"
  [[ ! -d /usr/local/share/ca-certificates ]] || cp -rL -- /usr/local/share/ca-certificates "$1/usr/local/share"
}
