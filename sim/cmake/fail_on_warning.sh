#!/bin/sh
# Runs a compile command, and fails if it prints a warning. Usage: fail_on_warning.sh COMMAND…
#
# Unlike -Werror, this leaves the compiler's arguments unchanged. Builds with and without it therefore share the entries of
# ccache, which prints a cached warning again.
messages=$(LC_ALL=C.UTF-8 LANGUAGE='' "$@" 2>&1)
code=$?
# CI has only unity builds, which cannot see shadowed names. Such a warning must not break a developer's build.
errors=$(printf '%s\n' "$messages" | sed '/^ /!{/-Wshadow/!s/warning: /error: (NETSPLIT_WERROR) /;}')
[ -z "$errors" ] || printf '%s\n' "$errors" >&2
[ "$errors" = "$messages" ] || exit 1
exit "$code"
