# Headers that moved: an #include of the old path goes on working (the promise to authors and library users).
# "old new", from sim/, and behind them types that have another name now, as Old=New. The forwarding headers are made in
# the build folder, which every target has on its path.
set(moved_headers
  "advice/erlang_faults.hpp clusters/advice/catalogue.hpp"
  "batch/failing.hpp report/measures/harm.hpp"
  "batch/harm.hpp report/measures/harm.hpp"
  "batch/losses.hpp batch/columns.hpp"
  "batch/measures.hpp report/measures/measures.hpp"
  "batch/objections.hpp batch/table_words.hpp"
  "check/declared_by.hpp check/lookup.hpp"
  "check/pages.hpp base/pages.hpp"
  "check/register_history.hpp check/histories/register.hpp"
  "clusters/advice/erlang_faults.hpp clusters/advice/catalogue.hpp"
  "cli/alternatives.hpp cli/describe/alternatives.hpp"
  "cli/asked_about.hpp explain/parse_question.hpp"
  "cli/batch_flags.hpp cli/batch/batch_flags.hpp"
  "cli/batch_part.hpp cli/batch/batch_part.hpp"
  "cli/check_result.hpp cli/check/check_result.hpp"
  "cli/command.hpp cli/shell/command.hpp"
  "cli/comparison.hpp cli/batch/comparison.hpp"
  "cli/course_parts.hpp cli/course/course_parts.hpp"
  "cli/describe_parts.hpp cli/describe/describe_parts.hpp"
  "cli/dialogue.hpp cli/course/dialogue.hpp"
  "cli/field_words.hpp cli/describe/field_words.hpp"
  "cli/golden.hpp cli/check/golden.hpp"
  "cli/hand_on.hpp cli/shell/exec_program.hpp"
  "cli/hunt_sentences.hpp cli/check/hunt_sentences.hpp"
  "cli/junit.hpp cli/check/junit.hpp"
  "cli/listed_scenarios.hpp cli/describe/listed_scenarios.hpp"
  "cli/members_plan.hpp cli/batch/members_plan.hpp"
  "cli/output_paths.hpp cli/shell/output_paths.hpp"
  "cli/own_project.hpp cli/new/own_project.hpp"
  "cli/pages.hpp cli/describe/generated_help.hpp"
  "cli/predict.hpp cli/course/predict.hpp"
  "cli/progress_bar.hpp cli/shell/progress_bar.hpp"
  "cli/question_words.hpp cli/describe/question_words.hpp"
  "cli/run_files.hpp cli/run/run_files.hpp"
  "cli/scenario_flags.hpp cli/shell/scenario_flags.hpp"
  "cli/sentences.hpp cli/shell/sentences.hpp"
  "cli/templates.hpp cli/new/templates.hpp"
  "cli/terminal.hpp cli/shell/terminal.hpp"
  "cli/verify_results.hpp cli/check/verify_results.hpp"
  "cli/what_if.hpp explain/run_difference.hpp"
  "explain/program_history.hpp explain/explanation_lines.hpp"
  "clusters/case_members.hpp conformance/case_members.hpp"
  "clusters/cases.hpp conformance/cases.hpp"
  "clusters/crdt_value.hpp conformance/crdt_value.hpp"
  "hunt/node_text.hpp hunt/edit/node_text.hpp"
  "hunt/tree.hpp hunt/edit/tree.hpp"
  "net/xml_outline.hpp net/xml_text.hpp"
  "node/because.hpp base/because.hpp"
  "protocols/autoscaler/marks.hpp protocols/autoscaler/autoscaler.hpp"
  "protocols/shop/placement.hpp protocols/shop/shop.hpp"
  "protocols/swim/member_table.hpp protocols/swim/swim.hpp"
  "run/advice.hpp report/warnings/advice.hpp"
  "run/blueprint.hpp run/setup/blueprint.hpp"
  "run/chances.hpp run/faults/churn_state.hpp"
  "run/churn_state.hpp run/faults/churn_state.hpp"
  "run/cost_text.hpp report/cost_text.hpp"
  "run/delay_histogram.hpp story/delay_histogram.hpp"
  "run/dispatcher.hpp run/processors.hpp Dispatcher=Processor"
  "run/fault_text.hpp words/fault_text.hpp"
  "run/faults.hpp run/faults/faults.hpp"
  "run/field_text.hpp run/setup/field_text.hpp"
  "run/formats.hpp run/transport/formats.hpp"
  "run/holds.hpp run/faults/overlaps.hpp"
  "run/inspect.hpp story/inspect.hpp"
  "run/intruders.hpp run/transport/intruders.hpp"
  "run/lane_log.hpp story/lane_log.hpp"
  "run/lanes.hpp run/transport/lanes.hpp"
  "run/last_words.hpp run/process/crash_message.hpp"
  "run/message_log.hpp story/message_log.hpp"
  "run/mishap.hpp run/process/crash_handler.hpp"
  "run/plural.hpp words/plural.hpp"
  "run/receipt.hpp run/faults/receipt.hpp"
  "run/report.hpp report/report.hpp"
  "run/report_json.hpp report/report_json.hpp"
  "run/report_text.hpp report/report_text.hpp"
  "run/slab.hpp run/transport/slab.hpp"
  "run/story.hpp story/story.hpp"
  "run/streams.hpp run/transport/streams.hpp"
  "run/surroundings.hpp run/setup/memory_limits.hpp"
  "run/tamper.hpp run/transport/tamper.hpp"
  "run/text_page.hpp words/text_page.hpp"
  "run/timeline.hpp run/faults/timeline.hpp"
  "run/topology_text.hpp words/topology_text.hpp"
  "run/trace_names.hpp run/setup/trace_names.hpp"
  "run/transit.hpp run/transport/transit.hpp"
  "run/transport.hpp run/transport/transport.hpp"
  "run/usable_cores.hpp run/process/usable_cores.hpp"
  "run/view_text.hpp words/view_text.hpp"
  "run/why.hpp causes/why.hpp"
  "run/wiring.hpp run/setup/wiring.hpp"
  "run/without.hpp run/setup/without_step.hpp"
  "run/words.hpp words/words.hpp"
  "run/workers.hpp run/process/workers.hpp"
  "run/zones_text.hpp words/zones_text.hpp"
  "scenario/language_wire.hpp scenario/language.hpp"
  "scenario/system_keys.hpp clusters/config/system_keys.hpp"
  "story/advice.hpp report/warnings/advice.hpp"
  "story/answers.hpp report/quiz_answers.hpp"
  "story/cost_text.hpp report/cost_text.hpp"
  "story/counterparts.hpp report/warnings/missing_protocols.hpp"
  "story/culprits.hpp explain/blame.hpp"
  "story/deeds.hpp explain/mark_index.hpp"
  "story/drop_text.hpp words/drop_text.hpp"
  "story/expectation_table.hpp report/expectation_table.hpp"
  "story/fallacy_table.hpp report/fallacy_table.hpp"
  "story/fault_table.hpp report/fault_table.hpp"
  "story/fault_text.hpp words/fault_text.hpp"
  "story/filled.hpp story/mark_sentence.hpp"
  "story/holders.hpp causes/why_two_holders.hpp"
  "story/line_words.hpp report/event_line.hpp"
  "story/mark_reason.hpp causes/mark_reason.hpp"
  "story/meanwhile.hpp causes/why_total.hpp"
  "story/message_text.hpp words/message_text.hpp"
  "story/offence.hpp causes/violating_operation.hpp"
  "story/other_runs.hpp explain/reruns.hpp"
  "story/overdue.hpp explain/overdue.hpp"
  "story/plural.hpp words/plural.hpp"
  "story/report.hpp report/report.hpp"
  "story/report_json.hpp report/report_json.hpp"
  "story/report_text.hpp report/report_text.hpp"
  "story/report_text_sentences.hpp report/report_text_sentences.hpp"
  "story/sentences.hpp words/sentences.hpp"
  "story/shown_tables.hpp report/bookmark_tables.hpp"
  "story/silence_text.hpp causes/silence_text.hpp"
  "story/text_page.hpp words/text_page.hpp"
  "story/text_table.hpp words/text_table.hpp"
  "story/toll.hpp causes/fault_cost.hpp"
  "story/topology_text.hpp words/topology_text.hpp"
  "story/view_text.hpp words/view_text.hpp"
  "story/why.hpp causes/why.hpp"
  "story/why_record.hpp causes/why_record.hpp"
  "story/without_text.hpp explain/rerun_text.hpp"
  "story/words.hpp words/words.hpp"
  "story/zones_text.hpp words/zones_text.hpp"
  "trace/observer.hpp trace/record.hpp"
)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/sim/install/headers.txt")
file(STRINGS "${PROJECT_SOURCE_DIR}/sim/install/headers.txt" installed_headers REGEX "^[a-z]")

# Whole folders that moved.
foreach(header IN LISTS installed_headers)
  if(header MATCHES "^clusters/((advice|config|incident|logs|review)/.*)")
    list(APPEND moved_headers "${CMAKE_MATCH_1} ${header}")
  elseif(header MATCHES "^grading/(.*)")
    list(APPEND moved_headers "marks/${CMAKE_MATCH_1} ${header}")
  endif()
endforeach()

function(write_moved_headers folder)
  foreach(pair IN LISTS moved_headers)
    separate_arguments(paths UNIX_COMMAND "${pair}")
    list(GET paths 0 old)
    list(GET paths 1 new)
    list(REMOVE_AT paths 0 1)
    set(names "")
    # These headers also declared why_text() and its relatives, directly or through story/why.hpp.
    if(new MATCHES "^(causes|report|explain)/")
      set(names "#include \"sim/explain/why_text.hpp\"\n")
    elseif(old MATCHES "^marks/")
      set(names "namespace netsplit { namespace marks = grading; }\n")
    endif()
    foreach(name IN LISTS paths)
      string(REGEX REPLACE "(.*)=(.*)" "namespace netsplit { using \\1 = \\2; }\n" name "${name}")
      string(APPEND names "${name}")
    endforeach()
    file(CONFIGURE OUTPUT "${folder}/sim/${old}" @ONLY CONTENT "#pragma once\n// Moved.\n#include \"sim/${new}\"\n${names}")
  endforeach()
endfunction()
