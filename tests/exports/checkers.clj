; Runs the Clojure of docs/reference/outputs.md on register.edn and bank.edn in this folder: clojure checkers.clj PAGE
; Debian has no package of Knossos, Elle or Jepsen. The functions below take their places. They refuse what the originals
; refuse, by their sources (knossos/history.clj and model.clj, elle/rw_register.clj, jepsen/history.clj, jepsen/tests/bank.clj).

(ns jepsen.history)
(defn history [ops]
  (doseq [{:keys [index process type f]} ops]
    (assert (and (integer? index) (integer? process) (keyword? f) (#{:invoke :ok :fail :info} type))))
  {:ops (vec ops)})

(ns knossos.model)
(defn register [value] value)

(ns knossos.competition)
(defn- calls
  "The operations that may have happened, with the places of their call and their end."
  [ops]
  (loop [[op & others] ops, at 0, open {}, ended []]
    (if (nil? op)
      (into ended (for [[_ call] open :when (= :write (:f call))] (assoc call :end Long/MAX_VALUE)))
      (let [{:keys [type process value]} op, call (open process)]
        (case type
          :invoke (do (assert (nil? call) "a process does one thing at a time")
                      (recur others (inc at) (assoc open process (assoc op :call at)) ended))
          :ok (recur others (inc at) (dissoc open process) (conj ended (assoc call :value value :end at)))
          :fail (do (assert (= value (:value call)) "an operation fails with the value that it began with")
                    (recur others (inc at) (dissoc open process) ended))
          :info (recur others (inc at) open ended))))))

(defn- next-calls
  "The operations that may come next when the register has this value. A read that fits is the only one: it changes nothing."
  [left value]
  (let [first-end (apply min (map :end left))
        possible (filter #(< (:call %) first-end) left)]
    (if-let [fitting (first (filter #(and (= :read (:f %)) (or (nil? (:value %)) (= value (:value %)))) possible))]
      [fitting]
      (sort-by (comp - :end) (filter #(= :write (:f %)) possible)))))

(defn analysis
  "Whether some order of the operations explains each read: a search over what is left and the value then."
  [start ops]
  (loop [[[left value :as state] & waiting] (list [(set (calls ops)) start]), seen #{}]
    (cond
      (nil? state) {:valid? false}
      (every? #(= Long/MAX_VALUE (:end %)) left) {:valid? true}
      (seen state) (recur waiting seen)
      :else (recur (into waiting (for [op (next-calls left value)]
                                   [(disj left op) (if (= :write (:f op)) (:value op) value)]))
                   (conj seen state)))))

(ns elle.rw-register)
(defn check [_ {:keys [ops]}]
  (doseq [{:keys [f value]} ops, [what k] value]
    (assert (and (= :txn f) (#{:r :w} what) (integer? k))))
  (let [ended (mapcat :value (filter #(= :ok (:type %)) ops))
        written (mapcat :value (filter #(= :invoke (:type %)) ops))
        writes (for [[what k v] written :when (= :w what)] [k v])]
    (assert (or (empty? writes) (apply distinct? writes)) "no value is written twice")
    {:valid? (every? (fn [[what k v]] (or (= :w what) (nil? v) (some #{[k v]} writes))) ended)}))

(ns jepsen.independent)
(defn tuple [k v] (clojure.lang.MapEntry. k v))

(ns jepsen.checker)
(defn check [checker test history options] (checker test history options))

(ns jepsen.tests.bank)
(defn checker [_]
  (fn [{:keys [accounts total-amount]} {:keys [ops]} _]
    (let [reads (map :value (filter #(= [:ok :read] [(:type %) (:f %)]) ops))]
      (assert (seq reads))
      {:valid? (every? #(and (= (set accounts) (set (keys %))) (= total-amount (reduce + (vals %)))) reads)})))

(ns user)
(doseq [[_ block] (re-seq #"(?s)```clojure\n(.*?)```" (slurp (first *command-line-args*)))]
  (load-string block))
(assert (every? #(instance? clojure.lang.MapEntry (:value %)) (:ops tuples)))
(println (count history) "lines")
