defmodule Netsplit do
  @moduledoc """
  Write a protocol or a split-brain strategy for netsplit. docs/extending/programs.md is the manual.

  A node is a map. Each function below takes the node, and returns it with one more effect.
  """
  alias Netsplit.{Json, Server}

  @type time :: number | String.t()
  @type about :: String.t() | non_neg_integer | nil

  @doc "Sends a message to one node, or to several. The body arrives as a map."
  @spec send_to(map, String.t() | Enumerable.t(), atom, keyword | map) :: map
  def send_to(n, to, message, body \\ []) do
    if is_struct(body), do: raise(ArgumentError, "give the struct a key, as in send_to(n, to, :#{message}, entry: entry)")
    body = Map.new(body, fn {key, value} when is_atom(key) -> {key, Json.pack(value)} end)
    each(n, to, &[:send, &1, Server.hyphens(message), body])
  end

  @doc "Arms a timer for each subject. It replaces a timer with the same name and subject."
  @spec arm(map, time, atom, about | [about]) :: map
  def arm(n, delay, timer, about \\ nil), do: each(n, about, &[:arm, Server.hyphens(timer), &1, delay, 0])

  @spec every(map, time, atom, about | [about]) :: map
  def every(n, period, timer, about \\ nil), do: each(n, about, &[:arm, Server.hyphens(timer), &1, period, period])

  @spec cancel(map, atom, about | [about]) :: map
  def cancel(n, timer, about \\ nil), do: each(n, about, &[:disarm, Server.hyphens(timer), &1])

  @doc "Records a moment for reports and `why`. The field `because` replaces the declared reason."
  @spec mark(map, atom, keyword) :: map
  def mark(n, name, fields \\ []) do
    {because, fields} = Map.pop(Map.new(fields), :because)
    effect(n, [:mark, Server.hyphens(name), Map.new(fields, fn {k, v} -> {Server.hyphens(k), v} end), because])
  end

  @doc "Tells `why` that the following effects happen because nothing came from the peer since that time."
  @spec missing(map, String.t() | [String.t()], integer) :: map
  def missing(n, peer, since), do: each(n, peer, &[:missing, &1, since])

  @doc "Adds values to `n.saved`, which survives a crash."
  @spec save(map, keyword | map) :: map
  def save(n, values) do
    saved = Enum.into(values, n.saved)
    effect(%{n | saved: saved}, [:durable, Json.pack(saved)])
  end

  @doc "Declares the module to netsplit, and answers its events. A module with `decide/2` is a strategy."
  @spec run(module, keyword) :: term
  defdelegate run(module, options), to: Server

  defp each(n, all, make) when is_list(all) or is_struct(all), do: Enum.reduce(all, n, &effect(&2, make.(&1)))
  defp each(n, one, make), do: effect(n, make.(one))

  defp effect(n, effect), do: Server.add_effect(n, effect)
end

defmodule Netsplit.StateMachine do
  @moduledoc "The actions of a protocol with `uses: \"consensus\"`."
  alias Netsplit.{Json, Server}

  @doc "Asks the log below to append the command. It may be applied never, once or several times."
  @spec propose(map, term) :: map
  def propose(n, command), do: Server.add_effect(n, [:propose, Json.pack(command)])

  @doc "Answers the event `:take_snapshot` with all state that the applied commands have made."
  @spec snapshot(map, term) :: map
  def snapshot(n, state), do: Server.add_effect(n, [:snapshot, Json.pack(state)])
end

defmodule Netsplit.Consensus do
  @moduledoc "The actions of a protocol with `provides: \"consensus\"`. Commands and snapshots are texts to it."
  alias Netsplit.Server

  @doc "Gives the state machine above the next committed command."
  @spec apply_command(map, String.t()) :: map
  def apply_command(n, command), do: Server.add_effect(n, [:apply, command])

  @doc "Asks for a snapshot of the commands that were applied so far. The event `{:snapshot, index, text}` brings it."
  @spec ask_snapshot(map, non_neg_integer) :: map
  def ask_snapshot(n, index), do: Server.add_effect(n, [:"ask-snapshot", index])

  @doc "Replaces the state of the state machine."
  @spec install(map, String.t()) :: map
  def install(n, snapshot), do: Server.add_effect(n, [:install, snapshot])
end

defmodule Netsplit.Server do
  @moduledoc false
  alias Netsplit.Json

  @patience_seconds 5
  @most_heap_words 250_000_000
  @own_keys [:me, :nodes, :others, :now, :wall, :saved, :suspected, :effects]
  @zeros %{flag: false, integer: 0, duration: 0, text: "", node: nil, nodes: [], list: [], map: %{}}

  @spec hyphens(atom | String.t()) :: String.t()
  def hyphens(name), do: String.replace(to_string(name), "_", "-")

  @spec add_effect(map, list) :: map
  def add_effect(%{effects: effects} = n, effect) do
    {_, trace} = Process.info(self(), :current_stacktrace)
    Process.put(:netsplit_actions, [{effect, trace} | Process.get(:netsplit_actions, [])])
    %{n | effects: [effect | effects]}
  end

  @spec run(module, keyword) :: term
  def run(module, options) do
    lists = for key <- [:params, :fields, :state, :messages, :timers, :marks, :commands, :badge, :invariants], do: {key, []}
    declared = Map.new(Keyword.validate!(options, [:name, :about, :provides, :uses, :ordered_channels] ++ lists))
    declared = if declared[:uses] == "consensus", do: update_in(declared.fields, &[{:leads, :flag} | &1]), else: declared

    for key <- [:params, :fields, :state], {name, _} <- declared[key], name in @own_keys do
      raise ArgumentError, "a node already has the key #{inspect(name)}; choose another name"
    end

    files = [to_string(module.module_info(:compile)[:source]) | Enum.sort(Code.required_files() -- [__ENV__.file])]
    server = %{module: module, declared: declared, port: nil, pid: self(), files: files, steps: :counters.new(1, [])}
    if file = System.get_env("NETSPLIT_REPLAY"), do: replay(server, file), else: connect(server)
  end

  # Repeats one node's events of a lab's failing run, and prints each with its effects.
  defp replay(server, file) do
    [head | lines] = for line <- String.split(File.read!(file), ["\r", "\n"], trim: true), do: Json.decode(line)
    node = System.get_env("NETSPLIT_NODE") || head["node"]

    own = Enum.filter(lines, &(&1["protocol"] in [nil, to_string(server.declared.name)]))

    for %{"node" => ^node, "time" => time, "event" => event} <- own, reduce: nil do
      life ->
        words = Enum.reject([event["on"], event["name"], event["from"] || event["peer"]], &is_nil/1)
        IO.puts([String.pad_leading(time, 9), "  #{node}: ", Enum.join(words, " "), body_text(event["body"])])
        {effects, life} = step(server, event, life)
        for [:send, to, name, body] <- effects, do: IO.puts("              sends #{name}#{body_text(body)} -> #{to}")
        for [:field, name, value] <- effects, do: IO.puts("              #{name} = #{inspect(value, charlists: :as_lists)}")
        life
    end
  end

  defp body_text(nil), do: ""

  defp body_text(body),
    do: " " <> inspect(Map.new(body, fn {k, v} -> {atom(to_string(k)), Json.unpack(v)} end), charlists: :as_lists)

  defp connect(server) do
    # netsplit starts Erlang with -noinput, so this port can read standard input.
    server = %{server | port: Port.open({:fd, 0, 1}, [:binary, :eof, line: 65_536])}
    Process.group_leader(self(), spawn_link(fn -> relay_prints(server) end))
    # Logger writes to the process of this name.
    Process.unregister(:user)
    Process.register(Process.group_leader(), :user)
    Process.flag(:max_heap_size, @most_heap_words)
    spawn_link(fn -> watch(server, 0) end)
    warn_of_real_time(server)
    write(server, declaration(server))
    serve(server, %{}, "")
  end

  defp badge_entry({key, value}), do: %{key => value}
  defp badge_entry(part) when is_list(part) or is_map(part), do: Map.new(part)
  defp badge_entry(name), do: hyphens(name)

  defp declaration(%{declared: d} = server) do
    with_fields = &Map.update(Map.new(&1), :fields, [], fn fields -> schema(fields) end)

    optional = Map.take(d, [:name, :about, :provides, :uses])

    Map.merge(if(d[:ordered_channels], do: Map.put(optional, :"ordered-channels", true), else: optional), %{
      netsplit: 1,
      kind: if(function_exported?(server.module, :decide, 2), do: :strategy, else: :protocol),
      files: server.files,
      params: schema(d.params),
      fields: schema(d.fields),
      messages: Enum.map(d.messages, &hyphens/1),
      timers: Enum.map(d.timers, &hyphens/1),
      badge: Enum.map(List.wrap(d.badge), &badge_entry/1),
      marks:
        named(d.marks, fn mark ->
          with_fields.(mark)
          |> Map.update(:ends, nil, &hyphens/1)
          |> Map.replace_lazy(:withholds, &hyphens/1)
          |> Map.replace_lazy(:settings, &hyphens/1)
        end),
      invariants: named(d.invariants, &Map.new/1),
      commands: named(d.commands, with_fields)
    })
  end

  defp named(entries, convert), do: Enum.map(entries, fn {k, v} -> {String.to_atom(hyphens(k)), convert.(v)} end)
  defp schema(entries), do: named(entries, &entry/1)
  defp entry(type) when is_atom(type), do: %{type: type}
  defp entry(tuple) when is_tuple(tuple), do: Map.new(Enum.zip([:type, :default, :help, :remedy], Tuple.to_list(tuple)))
  defp entry(other), do: raise(ArgumentError, "write :type or {:type, default}, not #{inspect(other)}")

  defp serve(%{port: port} = server, lives, begun) do
    receive do
      {^port, :eof} -> System.halt(0)
      {^port, {:data, {:noeol, part}}} -> serve(server, lives, begun <> part)
      {^port, {:data, {:eol, part}}} -> serve(server, answer(server, Json.decode(begun <> part), lives), "")
    end
  end

  defp answer(_, %{"drop" => id}, lives), do: Map.delete(lives, id)

  defp answer(server, %{"id" => id} = event, lives) do
    :counters.add(server.steps, 1, 1)
    {effects, life} = step(server, event, lives[id])
    write(server, effects)
    Map.put(lives, id, life)
  catch
    kind, error ->
      write(server, [[:error, "#{place(server, __STACKTRACE__)}: #{error_text(kind, error, __STACKTRACE__)}"]])
      lives
  after
    :counters.add(server.steps, 1, 1)
  end

  defp error_text(_, :function_clause, [{_, :handle, [event, _], _} | _]),
    do: "no clause of handle/2 matches #{inspect(event)}"

  defp error_text(kind, error, trace),
    do: Exception.format_banner(kind, error, trace) |> String.trim_leading("** ") |> String.replace(~r/\s+/, " ")

  defp step(server, %{"on" => "decide"} = event, _) do
    :rand.seed(:exsss, :erlang.phash2(event))

    case server.module.decide(view(event), atom_keys(event["params"])) do
      {decision, reason} -> {[[:ruling, hyphens(decision), reason]], nil}
      other -> raise "decide/2 must return {decision, reason}, not #{inspect(other)}"
    end
  end

  defp step(server, event, life) do
    {old, random} = if event["on"] == "start", do: new_life(server.declared, event), else: life
    :rand.seed(random)
    Process.put(:netsplit_actions, [])
    old = Map.merge(%{old | now: event["now"], wall: event["wall"], effects: []}, atom_keys(event["params"] || %{}))
    new = dispatch(server.module, event, old)
    unless is_map(new) and is_map_key(new, :effects), do: raise("handle/2 must return the node, not #{inspect(new)}")
    warn_of_lost_actions(server, Process.get(:netsplit_actions), new.effects)

    changes =
      for {name, field} <- server.declared.fields,
          new[name] != old[name],
          do: [:field, hyphens(name), shown(entry(field).type, new[name])]

    {Enum.reverse(new.effects, changes), {new, :rand.export_seed()}}
  end

  # Json.encode/1 would take a list of pairs for an object.
  defp shown(:list, value) when is_list(value), do: Enum.map(value, &if(is_tuple(&1), do: Tuple.to_list(&1), else: &1))
  defp shown(_, value), do: value

  defp warn_of_lost_actions(server, actions, effects) do
    with [lost | _] <- Enum.map(actions, &elem(&1, 0)) -- effects do
      {_, trace} = List.keyfind(actions, lost, 0)

      write(server, %{
        warning: "this action has no effect, because its result is dropped. Write n = ...",
        at: place(server, trace)
      })
    end
  end

  defp warn_of_real_time(server) do
    for file <- server.files,
        {:ok, text} <- [File.read(file)],
        {line, number} <- Enum.with_index(String.split(text, "\n"), 1),
        [_, call] <- Regex.scan(~r/^[^#"]*(Process\.send_after|:timer\.send_\w+|GenServer\.start|\bspawn(?=\())/, line) do
      write(server, %{warning: "#{call} is not simulated. Use arm, every and send_to.", at: "#{Path.basename(file)}:#{number}"})
    end
  end

  defp new_life(declared, %{"me" => me, "nodes" => nodes} = start) do
    fields = Map.new(declared.fields, fn {name, field} -> {name, entry(field)[:default] || @zeros[entry(field).type]} end)
    own = %{me: me, nodes: nodes, others: nodes -- [me], now: 0, wall: 0, suspected: [], effects: []}
    node = declared.state |> Enum.into(fields) |> Map.merge(own) |> Map.put(:saved, Json.unpack(start["durable"]))
    {node, :rand.seed_s(:exsss, start["seed"])}
  end

  defp dispatch(module, e, n) do
    case e["on"] do
      "start" -> module.handle(:start, n)
      "message" -> module.handle({:message, atom(e["name"]), e["from"], atom_keys(e["body"], &Json.unpack/1)}, n)
      "timer" -> module.handle({:timer, atom(e["name"]), e["about"]}, n)
      "command" -> module.handle({:command, atom(e["name"]), atom_keys(e["body"])}, n)
      "suspect" -> optional(module, {:suspect, e["peer"]}, %{n | suspected: n.suspected ++ [e["peer"]]})
      "restore" -> optional(module, {:restore, e["peer"]}, %{n | suspected: n.suspected -- [e["peer"]]})
      "broken" -> optional(module, {:broken, e["peer"]}, n)
      "configured" -> optional(module, :configured, n)
      "applied" -> module.handle({:applied, Json.unpack(e["command"])}, n)
      "take-snapshot" -> optional(module, :take_snapshot, n)
      "load-snapshot" -> module.handle({:load_snapshot, Json.unpack(e["snapshot"])}, n)
      "leader" -> %{n | leads: e["leads"]}
      "proposed" -> module.handle({:proposed, e["command"]}, n)
      "snapshot" -> module.handle({:snapshot, e["index"], e["snapshot"]}, n)
      _ -> n
    end
  end

  defp optional(module, event, n) do
    module.handle(event, n)
  rescue
    error in FunctionClauseError ->
      if match?([{^module, :handle, [^event, _], _} | _], __STACKTRACE__), do: n, else: reraise(error, __STACKTRACE__)
  end

  defp view(event) do
    all = Enum.map(event["members"], &atom_keys/1)
    {joining, rest} = Enum.split_with(all, &(&1.status in ["joining", "weakly-up"]))
    members = Enum.reject(rest, &(&1.status in ["exiting", "down", "removed"]))
    {here, there} = Enum.split_with(members, & &1.reachable)
    indirect = Enum.filter(all, & &1.indirect)
    %{me: event["me"], all: all, joining: joining, members: members, reachable: here, unreachable: there, indirect: indirect}
  end

  defp atom(name), do: String.to_atom(String.replace(name, "-", "_"))
  defp atom_keys(map, convert \\ & &1), do: Map.new(map, fn {key, value} -> {atom(key), convert.(value)} end)
  defp write(%{port: nil}, %{warning: text, at: place}), do: IO.puts("#{place}: #{text}")
  defp write(server, value), do: Port.command(server.port, [Json.encode(value), ?\n])

  # Returns the innermost line in the user's files. A tail call leaves none.
  defp place(server, pid) when is_pid(pid), do: place(server, elem(Process.info(pid, :current_stacktrace), 1))

  defp place(server, trace) do
    own = Enum.map(server.files, &Path.basename/1)

    Enum.find_value(trace, hd(own), fn {_, _, _, at} ->
      file = Path.basename(to_string(at[:file]))
      if file in own, do: "#{file}:#{at[:line]}"
    end)
  end

  # The counter is odd during a handler.
  defp watch(server, seconds) do
    before = :counters.get(server.steps, 1)
    Process.sleep(1000)
    seconds = if rem(before, 2) == 1 and :counters.get(server.steps, 1) == before, do: seconds + 1, else: 0
    if seconds == @patience_seconds, do: write(server, %{timeout: place(server, server.pid)})
    watch(server, seconds)
  end

  defp relay_prints(server) do
    receive do
      {:io_request, from, tag, request} -> send(from, {:io_reply, tag, print(server, from, request)})
    end

    relay_prints(server)
  end

  defp print(server, from, {:put_chars, code, m, f, a}), do: print(server, from, {:put_chars, code, apply(m, f, a)})

  defp print(server, from, {:put_chars, _, text}) do
    write(server, %{print: String.slice(IO.chardata_to_string(text), 0, 100_000), at: place(server, from)})
    :ok
  end

  defp print(_, _, _), do: {:error, :enotsup}
end

defmodule Netsplit.Json do
  @moduledoc false
  # OTP has JSON only from release 27 on. This reads only netsplit's lines, which have no spaces between tokens.

  @doc "Returns JSON from which unpack/1 restores atoms, tuples, structs and any keys."
  @spec pack(term) :: term
  def pack(v) when is_nil(v) or is_boolean(v) or is_float(v), do: v
  def pack(v) when is_integer(v), do: if(abs(v) < 0x8000000000000000, do: v, else: %{"$int" => to_string(v)})
  def pack(v) when is_atom(v), do: ":#{v}"
  def pack(v) when is_list(v), do: Enum.map(v, &pack/1)
  def pack(v) when is_tuple(v), do: %{"$tuple" => pack(Tuple.to_list(v))}

  def pack(v) when is_binary(v),
    do: if(String.valid?(v) and not String.starts_with?(v, [":", "$"]), do: v, else: %{"$binary" => Base.encode64(v)})

  def pack(v) when is_map(v) do
    pairs = for {key, value} <- Enum.sort(Map.to_list(v)), do: [pack(key), pack(value)]
    if Enum.all?(pairs, &is_binary(hd(&1))), do: Map.new(pairs, &List.to_tuple/1), else: %{"$map" => pairs}
  end

  def pack(v), do: raise(ArgumentError, "#{inspect(v)} cannot be sent or saved")

  @spec unpack(term) :: term
  def unpack(":" <> name), do: String.to_atom(name)
  def unpack(%{"$int" => digits}), do: String.to_integer(digits)
  def unpack(%{"$binary" => text}), do: Base.decode64!(text)
  def unpack(%{"$tuple" => items}), do: List.to_tuple(unpack(items))
  def unpack(%{"$map" => pairs}), do: Map.new(unpack(pairs), &List.to_tuple/1)
  def unpack(v) when is_map(v), do: Map.new(v, fn {key, value} -> {unpack(key), unpack(value)} end)
  def unpack(v) when is_list(v), do: Enum.map(v, &unpack/1)
  def unpack(v), do: v

  @spec encode(term) :: iodata
  def encode(nil), do: "null"
  def encode(v) when is_boolean(v) or is_number(v), do: to_string(v)
  def encode(v) when is_atom(v), do: encode(Atom.to_string(v))
  def encode(v) when is_binary(v), do: [?", for(<<c <- v>>, do: escape(c)), ?"]
  def encode(v) when is_tuple(v), do: encode(Tuple.to_list(v))
  def encode(%MapSet{} = v), do: encode(Enum.sort(v))
  # In a field, a struct is the list of its values.
  def encode(%kind{} = v), do: encode(for %{field: key} <- kind.__info__(:struct), do: Map.fetch!(v, key))
  def encode(v) when is_map(v), do: object(Enum.sort(v))
  def encode([{key, _} | _] = v) when is_atom(key), do: object(v)
  def encode(v) when is_list(v), do: [?[, Enum.map_intersperse(v, ?,, &encode/1), ?]]

  defp object(v), do: [?{, Enum.map_intersperse(v, ?,, fn {k, x} -> [encode(to_string(k)), ?:, encode(x)] end), ?}]
  defp escape(c) when c < 32 or c in [?", ?\\], do: ["\\u00", Base.encode16(<<c>>)]
  defp escape(c), do: c

  @spec decode(binary) :: term
  def decode(text), do: elem(value(text), 0)

  defp value("null" <> r), do: {nil, r}
  defp value("true" <> r), do: {true, r}
  defp value("false" <> r), do: {false, r}
  defp value("\"" <> r), do: string(r, [])
  defp value("[" <> r), do: items(r, [])
  defp value("{" <> r), do: with({list, r} <- items(r, []), do: {Map.new(list), r})
  defp value(r), do: with({_, <<c, _::binary>>} when c in [?., ?e] <- Integer.parse(r), do: Float.parse(r))

  defp items(<<c, r::binary>>, all) when c in [?], ?}], do: {Enum.reverse(all), r}
  defp items("," <> r, all), do: items(r, all)
  defp items(":" <> r, [key | all]), do: with({v, r} <- value(r), do: items(r, [{key, v} | all]))
  defp items(r, all), do: with({v, r} <- value(r), do: items(r, [v | all]))

  @escapes %{?n => ?\n, ?t => ?\t, ?r => ?\r, ?b => ?\b, ?f => ?\f}
  defp string("\"" <> r, s), do: {IO.iodata_to_binary(Enum.reverse(s)), r}
  defp string(<<"\\u", hex::binary-4, r::binary>>, s), do: string(r, [<<String.to_integer(hex, 16)::utf8>> | s])
  defp string(<<?\\, c, r::binary>>, s), do: string(r, [Map.get(@escapes, c, c) | s])
  defp string(<<c, r::binary>>, s), do: string(r, [c | s])
end
