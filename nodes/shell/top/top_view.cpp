#include "nodes/shell/top/top_view.hpp"

#include <sstream>

namespace touchline::shell {

std::vector<std::string> split_lines(const std::string& text) {
  std::vector<std::string> out;
  std::istringstream in{text};
  for (std::string line; std::getline(in, line);)
    out.push_back(std::move(line));
  return out;
}

std::string screen_lines::fitted(const std::string& line) const {
  return reports::cut_text(reports::single_line(line), size_.width);
}

void screen_lines::add(const std::string& line) {
  lines_.push_back(fitted(line));
}

void screen_lines::add_heading(const std::string& line) {
  lines_.push_back(reports::bold(fitted(line), style_));
}

void screen_lines::add_selected(const std::string& line) {
  lines_.push_back(style_.colours ? "\033[7m" + fitted(line) + "\033[0m" : fitted(line));
}

void screen_lines::add_warnings(const std::string& text) {
  for (auto rest : split_lines(text))
    while (!rest.empty()) {
      const auto space
        = rest.size() > size_.width ? rest.rfind(' ', size_.width) : std::string::npos;
      lines_.push_back(reports::red(fitted(rest.substr(0, space)), style_));
      rest.erase(0, space == std::string::npos ? space : space + 1);
    }
}

std::vector<std::string> screen_lines::finish(const std::string& footer) && {
  lines_.resize(size_.height - 1);
  add_heading(footer);
  return std::move(lines_);
}

} // namespace touchline::shell
