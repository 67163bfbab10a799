# The steps are in the task: netsplit lab broadcast
Code.require_file("netsplit.ex", System.fetch_env!("NETSPLIT_MODULES"))

defmodule MyBroadcast do
  import Netsplit

  @spec handle(term, map) :: map
  # Step 5
  def handle(:start, n), do: every(n, "500ms", :resend)
  # Step 1
  def handle({:command, :broadcast, %{text: _text}}, n), do: n
  # Steps 1, 2
  def handle({:message, :texts, _peer, %{texts: _texts}}, n), do: n
  # Step 2
  def handle({:message, :ack, _peer, %{texts: _texts}}, n), do: n
  # Steps 2, 3, 4
  def handle({:timer, :resend, _}, n), do: n
end

Netsplit.run(MyBroadcast,
  name: "my-broadcast",
  fields: [delivered: :list],
  state: [known: %{}],
  badge: [[cells: :delivered], [ring: :resend]],
  messages: [:texts, :ack],
  timers: [:resend],
  commands: [broadcast: [fields: [text: :text]]]
)
