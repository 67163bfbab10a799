#pragma once
// Makes a lesson's picture look alike in the window and in browsers, and finds those that browsers refuse.

#include <string>

#include "sim/course/course.hpp"

namespace netsplit::course {

/// Adds what the root element lacks: the namespaces that browsers demand, and the browsers' default font
/// size. Line numbers stay.
std::string completed_svg(std::string svg);

/// Why a browser cannot draw the image, with the line of an SVG file. Empty if no reason is found. PNG and
/// JPEG files are only checked for their end.
UserText defect_of(const Picture::Image& image);

}  // namespace netsplit::course
