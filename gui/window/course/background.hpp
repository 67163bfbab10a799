#pragma once
// Runs the simulations that a page of a course needs on another thread, so that the window stays responsive.

#include <QObject>

#include <exception>
#include <functional>
#include <future>
#include <utility>

#include "sim/scenario/problem.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {

/// One task at a time. The destructor waits for the task, and drops its result.
class Background {
 public:
  bool is_busy() const { return is_busy_; }

  /// Calls `done` with the result of `task`, or `failed` with its error, on this thread. Requires !is_busy().
  template <class Task, class Done>
  void run(Task task, Done done, std::function<void(const UserText&)> failed) {
    is_busy_ = true;
    running_ = std::async(std::launch::async,
                          [this, task = std::move(task), done = std::move(done), failed = std::move(failed)] {
                            std::function<void()> deliver;
                            try {
                              deliver = [done, result = task()] { done(result); };
                            } catch (const BadInput& error) {
                              const UserText why{error.problems().to_text(Language::english),
                                                 error.problems().to_text(Language::spanish)};
                              deliver = [failed, why] { failed(why); };
                            } catch (const std::exception& error) {
                              deliver = [failed, why = both(std::string(error.what()))] { failed(why); };
                            }
                            const auto finish = [this, deliver] {
                              is_busy_ = false;
                              deliver();
                            };
                            QMetaObject::invokeMethod(&receiver_, finish, Qt::QueuedConnection);
                          });
  }

 private:
  bool is_busy_ = false;
  QObject receiver_;
  // Last: the task ends before its receiver does.
  std::future<void> running_;
};

}  // namespace netsplit::gui
