#include "gui/window/desk/engine.hpp"

#include <QElapsedTimer>

#include <algorithm>
#include <exception>
#include <utility>

#include "gui/web/pages/run_page.hpp"
#include "sim/base/pace.hpp"
#include "sim/run/process/crash_handler.hpp"

namespace netsplit::gui {
namespace {

/// Between two copies of a recording that still grows; each further one waits twice as long. Unit:
/// milliseconds.
constexpr qint64 kFirstPeriod = 150;
/// Between two words on how far a trial is. Unit: milliseconds.
constexpr qint64 kTrialPeriod = 500;

}  // namespace

Engine::Engine(Answers answers) : answers_(std::move(answers)), thread_([this] { work(); }) {}

Engine::~Engine() {
  {
    const std::lock_guard lock(mutex_);
    quits_ = true;
  }
  asked_.notify_one();
  thread_.join();
}

void Engine::open(std::shared_ptr<const Blueprint> blueprint, bool asks) {
  {
    const std::lock_guard lock(mutex_);
    blueprint_ = std::move(blueprint);
    asks_ = asks;
    halts_ = false;
    wanted_.reset();
    tasks_.clear();
    subject_.reset();
  }
  asked_.notify_one();
}

void Engine::halt(bool on) {
  {
    const std::lock_guard lock(mutex_);
    halts_ = on;
  }
  asked_.notify_one();
}

void Engine::seek(Place place, NodeId selected) {
  {
    const std::lock_guard lock(mutex_);
    wanted_ = Wanted{place, selected};
  }
  asked_.notify_one();
}

void Engine::ask(std::function<void(Player&)> task) {
  {
    const std::lock_guard lock(mutex_);
    tasks_.push_back(std::move(task));
  }
  asked_.notify_one();
}

void Engine::tell_lessons() {
  {
    const std::lock_guard lock(mutex_);
    tells_ = true;
  }
  asked_.notify_one();
}

void Engine::work_on(std::shared_ptr<const WhySubject> subject) {
  {
    const std::lock_guard lock(mutex_);
    subject_ = std::move(subject);
  }
  asked_.notify_one();
}

const Explainer& Engine::explainer() {
  if (!explainer_) explainer_ = lesson_explainer(player_->recording().blueprint);
  play_despite_failure(*explainer_);
  return *explainer_;
}

void Engine::work() {
  watch_runs_of_this_thread();
  std::unique_lock lock(mutex_);
  while (true) {
    const bool ready = player_ != nullptr && player_->is_recorded();
    asked_.wait(lock, [&] {
      return quits_ || blueprint_ != nullptr || (player_ != nullptr && !ready && !halts_) ||
             (ready && (wanted_ || !tasks_.empty() || subject_ || (tells_ && !is_told_)));
    });
    if (quits_) return;
    if (blueprint_) {
      const auto blueprint = std::exchange(blueprint_, nullptr);
      lock.unlock();
      make(blueprint);
      lock.lock();
    }
    if (!player_) {
      // That run could not be made; another one may be opened.
    } else if (!player_->is_recorded()) {
      if (!halts_) record(lock);
    } else if (!tasks_.empty()) {
      const auto task = std::move(tasks_.front());
      tasks_.pop_front();
      lock.unlock();
      task(*player_);
      lock.lock();
    } else if (wanted_) {
      const Wanted wanted = *std::exchange(wanted_, std::nullopt);
      lock.unlock();
      answer(wanted);
      lock.lock();
    } else if (subject_) {
      try_on(lock);
    } else if (tells_ && !is_told_) {
      tell(lock);
    }
  }
}

void Engine::record(std::unique_lock<std::mutex>& lock) {
  bool is_asked = std::exchange(asks_, false);
  qint64 period = is_asked ? static_cast<qint64>(1e3 * kFirstLook) : kFirstPeriod;
  const auto goes_on = [&] { return !blueprint_ && !quits_ && !halts_; };
  while (!player_->is_recorded() && goes_on()) {
    lock.unlock();
    QElapsedTimer timer;
    timer.start();
    const auto seconds = [&] { return static_cast<double>(timer.elapsed()) / 1e3; };
    player_->record([&] {
      const std::lock_guard guard(mutex_);
      return goes_on() &&
             (is_asked ? is_too_early_to_estimate(seconds(), player_->simulation().counters().events)
                       : timer.elapsed() < period);
    });
    const double left = seconds_to_go(seconds(), share_of(player_->simulation()));
    answers_.recorded(std::make_shared<const Recording>(player_->recording()));
    period *= 2;
    lock.lock();
    if (std::exchange(is_asked, false) && takes_minutes(left)) halts_ = true;
  }
  if (player_->is_recorded() || blueprint_ || quits_) return;
  const auto halted = player_->recording().blueprint;
  lock.unlock();
  answers_.halted(halted);
  lock.lock();
}

void Engine::tell(std::unique_lock<std::mutex>& lock) {
  lock.unlock();
  try {
    if (!explainer_) explainer_ = lesson_explainer(player_->recording().blueprint);
    play_despite_failure(*explainer_, [this](const WorkProgress&) {
      const std::lock_guard guard(mutex_);
      return is_idle();
    });
    if (explainer_->is_over()) {
      is_told_ = true;
      answers_.told(std::make_shared<const Lesson>(make_lesson(player_->recording(), *explainer_)));
    }
  } catch (const std::exception& error) {
    is_told_ = true;
    answers_.failed(player_->recording().blueprint, error.what());
  }
  lock.lock();
}

void Engine::try_on(std::unique_lock<std::mutex>& lock) {
  const auto subject = subject_;
  lock.unlock();
  QElapsedTimer timer;
  timer.start();
  bool is_done = true;
  try {
    explainer();
    is_done = explainer_->work(*subject, [&](const WorkProgress&) {
      const std::lock_guard guard(mutex_);
      return subject_ == subject && is_idle() && timer.elapsed() < kTrialPeriod;
    });
  } catch (const std::exception& error) {
    answers_.failed(player_->recording().blueprint, error.what());
    lock.lock();
    subject_.reset();
    return;
  }
  lock.lock();
  if (is_done && subject_ == subject) subject_.reset();
  if (is_done || timer.elapsed() >= kTrialPeriod) answers_.tried();
}

void Engine::make(const std::shared_ptr<const Blueprint>& blueprint) {
  player_.reset();
  explainer_.reset();
  is_told_ = false;
  try {
    player_ = std::make_unique<Player>(blueprint);
  } catch (const std::exception& error) {
    answers_.failed(blueprint, error.what());
  }
}

void Engine::answer(const Wanted& wanted) {
  const Place& place = wanted.place;
  try {
    answers_.looked(std::make_shared<const Moment>(place.event ? player_->after(*place.event, wanted.selected)
                                                               : player_->at(place.time, wanted.selected)));
  } catch (const std::exception& error) {
    answers_.failed(player_->recording().blueprint, error.what());
  }
}

}  // namespace netsplit::gui
