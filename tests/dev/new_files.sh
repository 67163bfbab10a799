# Lists the files that the formatters and linters check. Needs $here.

# The first commit that users have. Files older than it get no pass of clang-tidy for their own sake.
first_commit=052c42f
new_files() {  # new_files PATTERN…: prints absolute paths, each ended by NUL.
  if ! git -C "$here" cat-file -e "$first_commit^{commit}" 2>/dev/null; then
    say "this clone has no history back to $first_commit: no file counts as new"
    return
  fi
  # A file that has moved keeps its age, however much it has changed before or since.
  local file former
  local -A is_old=()
  while IFS= read -r file; do is_old[$file]=1; done < <(git -C "$here" ls-tree -r --name-only "$first_commit")
  while IFS=$'\t' read -r _ former file; do
    [[ -z $former || -z ${is_old[$former]-} ]] || is_old[$file]=1
  done < <(git -C "$here" log --reverse --format= --name-status --diff-filter=R -M "$first_commit..")
  {
    git -C "$here" diff -z --name-only --diff-filter=A -M -l0 "$first_commit" -- "$@"
    git -C "$here" ls-files -z --others --exclude-standard -- "$@"
  } | while IFS= read -r -d '' file; do
    [[ ! $file =~ ^(sim|gui|tests|notebooks|docs/site)/ || $file == tests/compat/* || -L $here/$file || -n ${is_old[$file]-} ]] || printf '%s\0' "$here/$file"
  done
}

# All new C++ files of the commit that this file names have passed clang-tidy.
linted_file=tests/tidy/linted
unlinted_files() {  # Prints the new C++ files that have changed since that commit, as new_files does.
  local linted file
  local -A is_changed=()
  linted=$(<"$here/$linted_file")
  if ! git -C "$here" cat-file -e "$linted^{commit}" 2>/dev/null; then
    say "this clone lacks the commit of $linted_file: no file counts as linted"
    linted=$first_commit
  fi
  while IFS= read -r -d '' file; do is_changed[$here/$file]=1; done < <(
    git -C "$here" diff -z --name-only --no-renames "$linted" --
    git -C "$here" ls-files -z --others --exclude-standard
  )
  new_files '*.[ch]pp' | while IFS= read -r -d '' file; do [[ -z ${is_changed[$file]-} ]] || printf '%s\0' "$file"; done
}

has_uncommitted_cpp() { [[ $(git -C "$here" status --porcelain --untracked-files=all -- '*.[ch]pp') ]]; }

record_as_linted() {
  git -C "$here" rev-parse HEAD >"$here/$linted_file" && say "recorded the present commit in $linted_file. Commit that file."
}
