# The steps are in the task: netsplit lab raft
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyRaft do
  import Netsplit

  @spec handle(term, map) :: map
  # Step 2
  def handle(:start, n), do: n |> wait_for_leader() |> every("100ms", :heartbeat)

  def handle({:command, :propose, _}, n) do
    log = n.log ++ [[n.term, :rand.uniform(99)]]
    if n.leading, do: save(%{n | log: log}, log: log), else: n
  end

  # Step 1
  def handle({:timer, :election, _}, n), do: n
  # Steps 1, 2, 5
  def handle({:message, :request_vote, _peer, %{term: _, last_term: _, length: _}}, n), do: n
  # Steps 1, 2
  def handle({:message, :vote, _peer, %{term: _, granted: _}}, n), do: n
  # Steps 1, 3
  def handle({:timer, :heartbeat, _}, n), do: n
  # Steps 1, 2, 3, 4
  def handle({:message, :append, _peer, %{term: _, previous: _, previous_term: _, entries: _, commit: _}}, n), do: n
  # Steps 2, 3, 4
  def handle({:message, :appended, _peer, %{term: _, ok: _, length: _}}, n), do: n

  defp wait_for_leader(n), do: arm(n, "#{Enum.random(300..600)}ms", :election)
end

Netsplit.run(MyRaft,
  name: "my-raft",
  fields: [term: :integer, voted: :node, leading: :flag, log: :list, commit: :integer],
  state: [votes: []],
  badge: [:term, [cells: :log, settled: :commit, colour: 0], [ring: :election]],
  messages: [:request_vote, :vote, :append, :appended],
  timers: [:election, :heartbeat],
  commands: [propose: []]
)
