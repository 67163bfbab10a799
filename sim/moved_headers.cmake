# Headers that moved: an #include of the old path goes on working (the promise to authors and library users).
# "old new", from sim/, and behind them types that have another name now, as Old=New. The forwarding headers are made in
# the build folder, which every target has on its path.
set(moved_headers
  "batch/failing.hpp report/measures/harm.hpp"
  "batch/harm.hpp report/measures/harm.hpp"
  "batch/losses.hpp batch/columns.hpp"
  "batch/measures.hpp report/measures/measures.hpp"
  "batch/objections.hpp batch/table_words.hpp"
  "check/declared_by.hpp check/lookup.hpp"
  "check/pages.hpp base/pages.hpp"
  "check/register_history.hpp check/histories/register.hpp"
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
  "run/chances.hpp run/churn_state.hpp"
  "run/cost_text.hpp report/cost_text.hpp"
  "run/delay_histogram.hpp story/delay_histogram.hpp"
  "run/dispatcher.hpp run/processors.hpp Dispatcher=Processor"
  "run/fault_text.hpp words/fault_text.hpp"
  "run/inspect.hpp story/inspect.hpp"
  "run/lane_log.hpp story/lane_log.hpp"
  "run/message_log.hpp story/message_log.hpp"
  "run/plural.hpp words/plural.hpp"
  "run/report.hpp report/report.hpp"
  "run/report_json.hpp report/report_json.hpp"
  "run/report_text.hpp report/report_text.hpp"
  "run/story.hpp story/story.hpp"
  "run/text_page.hpp words/text_page.hpp"
  "run/topology_text.hpp words/topology_text.hpp"
  "run/view_text.hpp words/view_text.hpp"
  "run/why.hpp causes/why.hpp"
  "run/words.hpp words/words.hpp"
  "run/zones_text.hpp words/zones_text.hpp"
  "scenario/language_wire.hpp scenario/language.hpp"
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

function(write_moved_headers folder)
  foreach(pair IN LISTS moved_headers)
    separate_arguments(paths UNIX_COMMAND "${pair}")
    list(GET paths 0 old)
    list(GET paths 1 new)
    list(REMOVE_AT paths 0 1)
    set(names "")
    foreach(name IN LISTS paths)
      string(REGEX REPLACE "(.*)=(.*)" "namespace netsplit { using \\1 = \\2; }\n" name "${name}")
      string(APPEND names "${name}")
    endforeach()
    file(CONFIGURE OUTPUT "${folder}/sim/${old}" @ONLY CONTENT "#pragma once\n// Moved.\n#include \"sim/${new}\"\n${names}")
  endforeach()
endfunction()
