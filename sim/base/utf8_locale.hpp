#pragma once
// Sets the locale of a thread to UTF-8 for a while.

#include <clocale>

namespace netsplit {

/// libarchive converts names to the encoding of the thread's locale.
class Utf8Locale {
 public:
  Utf8Locale() : own_(newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr)), former_(uselocale(own_)) {}
  Utf8Locale(const Utf8Locale&) = delete;
  Utf8Locale& operator=(const Utf8Locale&) = delete;
  ~Utf8Locale() {
    uselocale(former_);
    if (own_ != nullptr) freelocale(own_);
  }

 private:
  locale_t own_, former_;
};

}  // namespace netsplit
