=== main
netsplit muestra qué le hace a un clúster una partición, una caída o una pausa.
Ejecuta modelos, no su aplicación.

Uso: ./netsplit COMANDO …            Para empezar: ./netsplit run two-halves

Ver          run         ejecuta un escenario e informa de lo que pasó
             why         explica una expectativa, un evento o un fallo
             gui         lo ejecuta en una ventana y permite cortar cables
             list        busca escenarios, protocolos, fallos y medidas
Operar       review      revisa los ajustes de su clúster, o los elige
             replay      deduce de los registros de un clúster qué falló
Investigar   new         crea un escenario, curso, protocolo o estrategia
             describe    explica un protocolo, un fallo o un escenario
             compare     busca el mejor ajuste de un escenario
             hunt        busca cortes y caídas que hagan fallar una expectativa
Enseñar      course      sigue un curso: lecciones, predicciones y ejercicios
             lab         pone a prueba su protocolo en una práctica
             page        convierte escenarios en lecciones para el navegador

Ayuda de un comando: ./netsplit COMANDO --help   Versión: ./netsplit --version
Todos los comandos: ./netsplit --help --all
=== main --all
netsplit muestra qué le hace a un clúster una partición, una caída o una pausa.
Ejecuta modelos, no su aplicación.

Uso: ./netsplit COMANDO …            Para empezar: ./netsplit run two-halves

Ver          run         ejecuta un escenario e informa de lo que pasó
             why         explica una expectativa, un evento o un fallo
             gui         lo ejecuta en una ventana y permite cortar cables
             list        busca escenarios, protocolos, fallos y medidas
             show        imprime lo que sabe un nodo en un momento dado
Operar       review      revisa los ajustes de su clúster, o los elige
             replay      deduce de los registros de un clúster qué falló
             decide      predice qué lado de un clúster Akka o Pekko sobrevive
Investigar   new         crea un escenario, curso, protocolo o estrategia
             describe    explica un protocolo, un fallo o un escenario
             compare     busca el mejor ajuste de un escenario
             hunt        busca cortes y caídas que hagan fallar una expectativa
             check       ejecuta escenarios y variantes, y dice cuáles fallan
             batch       ejecuta miles de semillas y guarda los resultados
             notebook    ejecuta un cuaderno de Jupyter con sus gráficas
Enseñar      course      sigue un curso: lecciones, predicciones y ejercicios
             lab         pone a prueba su protocolo en una práctica
             page        convierte escenarios en lecciones para el navegador
             assign      crea una tarea con otros números para cada estudiante
             grade       califica a una clase, también para Moodle
Comprobar    verify      repite ejecuciones guardadas y compara el resultado
             audit       detecta protocolos que no son deterministas
             validate    compara los resultados con mediciones publicadas
             conform     ejecuta los casos de prueba de Apache Pekko en netsplit
Configurar   schema      imprime el JSON Schema, para el autocompletado
             completion  genera el autocompletado (bash, zsh) o el manual

Comandos para trabajar en el propio netsplit:
  setup build test bench asan fmt tidy package clean

Ayuda de un comando: ./netsplit COMANDO --help   Versión: ./netsplit --version
=== run
Ejecuta un escenario e informa de lo que pasó y por qué.
Uso: ./netsplit run ESCENARIO [opciones]
       ESCENARIO: un nombre, un archivo o - (stdin)

El mismo escenario, con la misma semilla y la misma versión de netsplit, da la
misma ejecución, evento a evento. El informe termina con la huella de la
ejecución. Ctrl-C termina la ejecución e imprime el informe hasta ese momento.

Cambiar la ejecución
  --seed N                otros números aleatorios. Por defecto, los del archivo
  --set NOMBRE=VALOR      cambia un ajuste; se puede repetir. NOMBRE es un param
                          del archivo (size=1MB), un parámetro de un protocolo
                          (heartbeat.timeout=5s, o de un grupo:
                          member/heartbeat.timeout=5s) o un lugar del archivo
                          (/network/loss=1%)
  --variant NOMBRE        ejecuta esta variante del escenario
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --config ARCHIVO        usa un application.conf o vm.args (repetible)

Cambiar el informe
  --json                  imprime el informe como JSON
  --details               añade cada evento, lo que afirma cada expectativa y
                          las ocho falacias
  --legend                explica los signos del informe
  -q, --quiet             imprime una línea: si el resultado fue el previsto
  --strict                sale con 1 por un aviso o un fallo sin efecto
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  -h, --help              imprime esta página

Escribir archivos
  --trace ARCHIVO         escribe cada evento y su causa como una línea JSON.
                          "-" es la salida estándar
  --svg ARCHIVO           dibuja los mensajes entre los nodos
  --diagram ARCHIVO       dibuja en SVG un diagrama de secuencia con los pasos
                          que llevan al resultado
  --plot ARCHIVO          dibuja en SVG los tiempos de respuesta, el
                          rendimiento, las colas y la utilización

Las 36 opciones: ./netsplit run --help --all

Ejemplos
  ./netsplit run two-halves                            una partición de la red
  ./netsplit run two-halves --seed 7 --set timeout=5s  con más paciencia
  ./netsplit run two-halves --svg split.svg -q         un dibujo

Código de salida: 0 lo previsto, 1 no, 2 entrada errónea, 4 falló un protocolo
=== run --all
Ejecuta un escenario e informa de lo que pasó y por qué.
Uso: ./netsplit run ESCENARIO [opciones]
       ESCENARIO: un nombre, un archivo o - (stdin)

El mismo escenario, con la misma semilla y la misma versión de netsplit, da la
misma ejecución, evento a evento. El informe termina con la huella de la
ejecución. Ctrl-C termina la ejecución e imprime el informe hasta ese momento.

Cambiar la ejecución
  --seed N                otros números aleatorios. Por defecto, los del archivo
  --set NOMBRE=VALOR      cambia un ajuste; se puede repetir. NOMBRE es un param
                          del archivo (size=1MB), un parámetro de un protocolo
                          (heartbeat.timeout=5s, o de un grupo:
                          member/heartbeat.timeout=5s) o un lugar del archivo
                          (/network/loss=1%)
  --variant NOMBRE        ejecuta esta variante del escenario
  --max-events N          se detiene tras N eventos. Por defecto, 500 000 000
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --config ARCHIVO        usa un application.conf o vm.args (repetible)
  --product NOMBRE        la versión que usa: akka-2.5, otp-24, patroni-3.0
  --env NOMBRE=VALOR      una variable de los ajustes de Akka, Pekko o Erlang
                          (repetible)

Cambiar el informe
  --json                  imprime el informe como JSON
  --predict               hace antes las preguntas del escenario y corrige sus
                          respuestas
  --no-lanes              omite el dibujo
  --details               añade cada evento, lo que afirma cada expectativa y
                          las ocho falacias
  -v, --verbose           lo mismo que --details
  --legend                explica los signos del informe
  -q, --quiet             imprime una línea: si el resultado fue el previsto
  --strict                sale con 1 por un aviso o un fallo sin efecto
  --force                 permite sustituir un archivo que no escribió netsplit
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Escribir archivos
  --trace ARCHIVO         escribe cada evento y su causa como una línea JSON.
                          "-" es la salida estándar
  --clocks TIPO           añade a cada evento de la traza un reloj lógico:
                          lamport o vector
  --svg ARCHIVO           dibuja los mensajes entre los nodos
  --diagram ARCHIVO       dibuja en SVG un diagrama de secuencia con los pasos
                          que llevan al resultado
  --plot ARCHIVO          dibuja en SVG los tiempos de respuesta, el
                          rendimiento, las colas y la utilización
  --pcapng ARCHIVO        escribe cada mensaje como un paquete, para Wireshark
  --chrome-trace ARCHIVO  escribe la ejecución como línea de tiempo, para
                          Perfetto
  --shiviz ARCHIVO        escribe los eventos con relojes vectoriales, para
                          ShiViz
  --history ARCHIVO       escribe las peticiones de los clientes y sus
                          respuestas como líneas JSON, o como EDN si ARCHIVO
                          acaba en .edn
  --graphml ARCHIVO       escribe un grafo de los nodos que se enviaron
                          mensajes, para networkx, Gephi y yEd
  --dot ARCHIVO           lo mismo para Graphviz
  --window A..B           escribe en los archivos solo ese tiempo: 29s..33s
  --node NODOS            los nodos que dibuja --diagram: a,c..e
  --svg-window A..B       el tiempo que dibuja --svg. Por defecto, un intervalo
                          en torno al primer fallo
  --answers ARCHIVO       guarda sus predicciones en un archivo CSV, para
                          entregarlo
  --name NOMBRE           su nombre, para ese archivo

Ejemplos
  ./netsplit run two-halves                            una partición de la red
  ./netsplit run two-halves --seed 7 --set timeout=5s  con más paciencia
  ./netsplit run two-halves --svg split.svg -q         un dibujo

Código de salida: 0 lo previsto, 1 no, 2 entrada errónea, 4 falló un protocolo
=== check
Ejecuta escenarios con todas sus variantes y enumera las que fallan.
Uso: ./netsplit check ARCHIVOS… [opciones]

Un directorio equivale a todos los escenarios que contiene. Cada escenario se
ejecuta una vez sin variante y otra con cada una. Se enumeran las ejecuciones
que fallan. Código de salida: 0 si todo va según lo previsto, 1 si algo no, 2 si
un archivo no se puede leer, 4 si una ejecución abortó. Si se dan varios: 4
antes que 2 y 2 antes que 1.

Opciones
  --static                lee los archivos y comprueba cada condición, sin
                          ejecutar nada
  --seeds A..B            ejecuta cada escenario y variante con todas estas
                          semillas
  --junit ARCHIVO         escribe los resultados como XML de JUnit, para un
                          servidor de CI
  --strict                una ejecución falla también por un aviso o un fallo
                          sin efecto
  --answers               muestra las preguntas de los marcadores con sus
                          respuestas, para docentes
  --force                 permite sustituir un archivo que no escribió netsplit
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Cambiar la ejecución
  --seed N                otros números aleatorios. Por defecto, los del archivo
  --set NOMBRE=VALOR      cambia un ajuste; se puede repetir. NOMBRE es un param
                          del archivo (size=1MB), un parámetro de un protocolo
                          (heartbeat.timeout=5s, o de un grupo:
                          member/heartbeat.timeout=5s) o un lugar del archivo
                          (/network/loss=1%)
  --variant NOMBRE        ejecuta esta variante del escenario
  --max-events N          se detiene tras N eventos. Por defecto, 500 000 000
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'

Ejemplos
  ./netsplit check scenarios
      todos los escenarios incluidos
  ./netsplit check scenarios/netsplits --static
      solo leerlos
  ./netsplit check scenarios/netsplits --junit netsplits.xml --strict
      para un servidor de CI
  ./netsplit check scenarios/arena/3-2.json --answers --seed 4
      las respuestas para una clase con la semilla 4
=== why
Explica una expectativa, un evento o un fallo de una ejecución.
Uso: ./netsplit why ESCENARIO N|NOMBRE [opciones]

N es el número de una expectativa en el informe, y N.4 es la línea 4 de su
respuesta. NOMBRE es el nombre de un fallo o de una expectativa, una línea del
informe como "c sospecha de a", una línea de una traza entre comillas simples,
un `subject` del informe JSON o una marca: promote#2 es la segunda promoción.
Use las mismas opciones que con `run`, para que la ejecución sea la misma.

Cambiar la ejecución
  --seed N                otros números aleatorios. Por defecto, los del archivo
  --set NOMBRE=VALOR      cambia un ajuste; se puede repetir. NOMBRE es un param
                          del archivo (size=1MB), un parámetro de un protocolo
                          (heartbeat.timeout=5s, o de un grupo:
                          member/heartbeat.timeout=5s) o un lugar del archivo
                          (/network/loss=1%)
  --variant NOMBRE        ejecuta esta variante del escenario
  --max-events N          se detiene tras N eventos. Por defecto, 500 000 000
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'

Otras opciones
  --json                  imprime la explicación como JSON
  --details               muestra también las demás líneas, toda la cadena de
                          eventos y más remedios
  --diagram ARCHIVO       dibuja en SVG un diagrama de secuencia con los pasos
                          que llevan al resultado
  --force                 permite sustituir un archivo que no escribió netsplit
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit why two-halves 5                    la quinta expectativa
  ./netsplit why two-halves cut                  el efecto de un fallo
  ./netsplit why two-halves "c becomes primary"  una línea del informe

Código de salida: 0 explicado, 2 entrada incorrecta, 4 falló un protocolo
=== show
Muestra lo que saben los nodos en un momento de una ejecución.
Uso: ./netsplit show ARCHIVO --at MOMENTO [--node NODOS] [opciones]

Ejecuta el escenario hasta ese momento y muestra el estado de cada nodo: si está
en marcha, y los campos de sus protocolos, de abajo arriba en la pila. Con --as
muestra lo que respondería un nodo real, para pasárselo a otro programa. Para
pekko y akka es la respuesta a GET /cluster/members en su puerto de gestión.

Opciones
  --at MOMENTO            el momento, desde el inicio: 45s
  -n, --node NODOS        los nodos: c, a..c (se puede repetir). Por defecto,
                          todos, si son como mucho 12
  -v, --details           añade temporizadores, ajustes cambiados, tablas y
                          registros, y explica cada campo
  --as FORMAT             muestra lo que el nodo respondería a un programa:
                          pekko o akka
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Cambiar la ejecución
  --seed N                otros números aleatorios. Por defecto, los del archivo
  --set NOMBRE=VALOR      cambia un ajuste; se puede repetir. NOMBRE es un param
                          del archivo (size=1MB), un parámetro de un protocolo
                          (heartbeat.timeout=5s, o de un grupo:
                          member/heartbeat.timeout=5s) o un lugar del archivo
                          (/network/loss=1%)
  --variant NOMBRE        ejecuta esta variante del escenario
  --max-events N          se detiene tras N eventos. Por defecto, 500 000 000
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'

Ejemplos
  ./netsplit show scenarios/netsplits/two-halves.json --at 40s --node c
      un nodo, diez segundos después del corte
  ./netsplit show scenarios/netsplits/two-halves.json --at 40s --node a..c --lang es
      tres nodos, en español
=== verify
Repite ejecuciones anteriores y comprueba que sus huellas coinciden.
Uso: ./netsplit verify INFORME.json | RESULTADOS.sqlite | ARCHIVO
       --fingerprint "…" | --golden TABLA

INFORME.json es la salida de `run --json`. RESULTADOS.sqlite es el archivo de un
lote; se repiten todas sus ejecuciones. Una tabla de referencia tiene una huella
por cada escenario incluido, variante y semilla; cada ejecución se continúa
además desde una copia. Código de salida: 0 si todo coincide, 1 si no.

Opciones
  --fingerprint HEX       la huella que debe tener la ejecución de un escenario
  --scenario-hash HEX     el hash que debe tener el escenario
  --golden TABLA          repite las ejecuciones de una tabla de referencia
  -j, --jobs N            con un archivo de resultados: ejecuta N procesos a la
                          vez. Por defecto, uno por núcleo
  -q, --quiet             no muestra el progreso
  --seeds N               con --golden: usa como mucho N semillas de cada
                          escenario y variante
  --write                 con --golden: escribe una tabla nueva con todos los
                          escenarios de scenarios/. Por defecto, 3 semillas de
                          cada uno
  --force                 permite sustituir un archivo que no escribió netsplit
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Cambiar la ejecución
  --seed N                otros números aleatorios. Por defecto, los del archivo
  --set NOMBRE=VALOR      cambia un ajuste; se puede repetir. NOMBRE es un param
                          del archivo (size=1MB), un parámetro de un protocolo
                          (heartbeat.timeout=5s, o de un grupo:
                          member/heartbeat.timeout=5s) o un lugar del archivo
                          (/network/loss=1%)
  --variant NOMBRE        ejecuta esta variante del escenario
  --max-events N          se detiene tras N eventos. Por defecto, 500 000 000
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'

Ejemplos
  ./netsplit run scenarios/netsplits/two-halves.json --json > run.json
      primero escribir un informe …
  ./netsplit verify run.json
      … y después repetir su ejecución
  ./netsplit verify --golden tests/golden/scenarios.tsv --seeds 1
      comprobar todos los escenarios incluidos
=== audit
Demuestra que una ejecución se repite exactamente, evento a evento.
Uso: ./netsplit audit ARCHIVO [opciones]

Ejecuta el escenario dos veces a la par y compara las dos simulaciones tras cada
evento. Una tercera ejecución continúa desde una copia hecha a la mitad. No se
guarda nada, así que la duración no importa. Si un evento es distinto, el
programa lo muestra y termina con el código 3: entonces netsplit o un protocolo
no es determinista.

Cambiar la ejecución
  --seed N                otros números aleatorios. Por defecto, los del archivo
  --set NOMBRE=VALOR      cambia un ajuste; se puede repetir. NOMBRE es un param
                          del archivo (size=1MB), un parámetro de un protocolo
                          (heartbeat.timeout=5s, o de un grupo:
                          member/heartbeat.timeout=5s) o un lugar del archivo
                          (/network/loss=1%)
  --variant NOMBRE        ejecuta esta variante del escenario
  --max-events N          se detiene tras N eventos. Por defecto, 500 000 000
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'

Otras opciones
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit audit scenarios/netsplits/two-halves.json
      comprobar que esta ejecución se repite
=== batch
Ejecuta muchas semillas y ajustes en todos los núcleos, y guarda los resultados
en SQLite.
Uso: ./netsplit batch ARCHIVOS… | --members ARCHIVO -o RESULTADOS
       [opciones] | merge PARTE… -o CONJUNTO | status PARTE…

El archivo de resultados tiene una fila por ejecución, con sus métricas y los
resultados de sus expectativas. Contiene además los escenarios y el plan, así
que basta para repetir el lote: batch VIEJO.sqlite -o NUEVO.sqlite. Un lote
interrumpido, incluso tras kill -9 o un corte de luz, continúa al repetir la
orden. Con varias máquinas, cada una ejecuta una parte (--part 0/4). `batch
status PARTES…` muestra su progreso, y `batch merge PARTES… -o TOTAL.sqlite`
reúne sus resultados: docs/guides/compare.md. Código de salida: 4 si una
ejecución abortó; si no, 0, sean cuales sean los resultados.
docs/reference/compare.md describe planes, tablas y vistas.

Elegir las ejecuciones
  --over NOMBRE=VALORES   varía un ajuste (se puede repetir). NOMBRE es como en
                          --set. VALORES es una lista (5s,10s), un rango (1s..5s
                          step 1s) o all para todas las alternativas
  --seeds A..B            usa estas semillas. Por defecto, 1..100
  --set NOMBRE=VALOR      cambia un ajuste en todas las ejecuciones, como en run
                          (se puede repetir)
  --variant NOMBRE        ejecuta esta variante en vez de la base (se puede
                          repetir; base es la base)
  --part K/N              ejecuta solo la parte K de N, contando desde 0. `batch
                          merge` reúne las partes

Guardar los resultados
  -o, --output ARCHIVO    escribe los resultados en este archivo SQLite. Si
                          existe, el lote continúa
  --force                 empieza de nuevo el archivo de resultados y sustituye
                          archivos que no escribió netsplit

Otras opciones
  -j, --jobs N            ejecuta N procesos a la vez. Por defecto, uno por
                          núcleo disponible
  -q, --quiet             no muestra el progreso
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  -h, --help              imprime esta página

Las 45 opciones: ./netsplit batch --help --all

Ejemplos
  ./netsplit batch scenarios/netsplits/two-halves.json --seeds 1..20 -o two-halves.sqlite
      ejecutar un escenario con veinte semillas
  ./netsplit batch scenarios/netsplits/two-halves.json --seeds 1..20 --part 0/2 -o part-0.sqlite
      ejecutar una mitad, en la primera de dos máquinas
  ./netsplit batch scenarios/netsplits/two-halves.json --over 'timeout=2s..4s step 1s' --seeds 1..5 -o timeouts.sqlite
      comparar tres plazos
=== batch --all
Ejecuta muchas semillas y ajustes en todos los núcleos, y guarda los resultados
en SQLite.
Uso: ./netsplit batch ARCHIVOS… | --members ARCHIVO -o RESULTADOS
       [opciones] | merge PARTE… -o CONJUNTO | status PARTE…

El archivo de resultados tiene una fila por ejecución, con sus métricas y los
resultados de sus expectativas. Contiene además los escenarios y el plan, así
que basta para repetir el lote: batch VIEJO.sqlite -o NUEVO.sqlite. Un lote
interrumpido, incluso tras kill -9 o un corte de luz, continúa al repetir la
orden. Con varias máquinas, cada una ejecuta una parte (--part 0/4). `batch
status PARTES…` muestra su progreso, y `batch merge PARTES… -o TOTAL.sqlite`
reúne sus resultados: docs/guides/compare.md. Código de salida: 4 si una
ejecución abortó; si no, 0, sean cuales sean los resultados.
docs/reference/compare.md describe planes, tablas y vistas.

Elegir las ejecuciones
  --over NOMBRE=VALORES   varía un ajuste (se puede repetir). NOMBRE es como en
                          --set. VALORES es una lista (5s,10s), un rango (1s..5s
                          step 1s) o all para todas las alternativas
  --strategies LISTA      varía split-brain.strategy: una lista, o all
  --seeds A..B            usa estas semillas. Por defecto, 1..100
  --set NOMBRE=VALOR      cambia un ajuste en todas las ejecuciones, como en run
                          (se puede repetir)
  --variant NOMBRE        ejecuta esta variante en vez de la base (se puede
                          repetir; base es la base)
  --plan ARCHIVO          lee un plan en JSON, al que se suman las opciones
  --max-events N          para cada ejecución tras N eventos. Por defecto, 500
                          000 000
  --part K/N              ejecuta solo la parte K de N, contando desde 0. `batch
                          merge` reúne las partes
  --only-plan             escribe el plan en el archivo de resultados, sin
                          ejecutar nada

Guardar los resultados
  -o, --output ARCHIVO    escribe los resultados en este archivo SQLite. Si
                          existe, el lote continúa
  --force                 empieza de nuevo el archivo de resultados y sustituye
                          archivos que no escribió netsplit
  --renew                 reemplaza el archivo de resultados solo si es de otro
                          plan o de otra versión

Describir el clúster
  --nodes N               el clúster tiene N miembros, o 2..6
  --members ARCHIVO       toma los miembros de la respuesta de un nodo a GET
                          /cluster/members (- es la entrada estándar)
  --system NOMBRE         postgres, repmgr o redis. Por defecto, pekko, que
                          también vale para Akka
  --zones LISTA           las zonas de los miembros: 3, o este,oeste, o
                          este=3,oeste=2
  --zone NOMBRE=LISTA     con --members: una zona y sus máquinas (se puede
                          repetir)
  --arbiter-zones LISTA   la zona de cada miembro de etcd, centinela o testigo:
                          este,oeste,tercera
  --hosts LISTA           los servidores+árbitros de cada máquina de una base de
                          datos: 2+1,1+1,0+1
  --lease                 hay un servicio de concesiones fuera de las zonas
  --lease-zone NOMBRE     hay un servicio de concesiones en esta zona
  --sharding              los miembros usan sharding, y los clientes visitan sus
                          entidades
  --roles LISTA           con --nodes: los roles, como en core=3,spot=4
  --expendable ROLES      todos los miembros con estos roles pueden irse a la
                          vez
  --discovery TIPO        cómo encuentran los miembros el clúster: bootstrap
                          (por defecto) o seed-nodes
  --seed-nodes N          N miembros son nodos semilla
  --workload TIPO         deployment da direcciones nuevas, y stateful-set las
                          conserva
  --surge N               un despliegue añade N miembros. Por defecto, la cuarta
                          parte
  --min-ready MOMENTO     un despliegue espera este tiempo tras cada pod listo.
                          Eso se logra con un hook preStop, o con
                          minReadySeconds en Kubernetes 1.34 o posterior

Indicar su objetivo
  --failover MOMENTO      la instancia única o la base de datos debe volver a
                          funcionar en este tiempo
  --longest-pause MOMENTO
                          un miembro debe resistir una pausa así de larga. Si
                          falta, deben ser seguras las de 25s
  --longest-cut MOMENTO   todos los miembros deben resistir un corte así de
                          largo
  --may-lose MOMENTO      un fallo puede costarle a la base de datos las
                          escrituras de este tiempo. Por defecto, 0s

Elegir los fallos
  --splits LISTA          prueba solo estos fallos, como en
                          crash,zone-cut,role-NOMBRE
  --faults ARCHIVO        sus propios fallos; véase review --print-faults
  --rates ARCHIVO         fallos al año, como en {"crash": 24}

Leer los ajustes de un sistema real
  --config ARCHIVO        usa un application.conf o vm.args (repetible)
  --product NOMBRE        la versión que usa: akka-2.5, otp-24, patroni-3.0
  --env NOMBRE=VALOR      una variable de los ajustes de Akka, Pekko o Erlang
                          (repetible)

Otras opciones
  -j, --jobs N            ejecuta N procesos a la vez. Por defecto, uno por
                          núcleo disponible
  -q, --quiet             no muestra el progreso
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit batch scenarios/netsplits/two-halves.json --seeds 1..20 -o two-halves.sqlite
      ejecutar un escenario con veinte semillas
  ./netsplit batch scenarios/netsplits/two-halves.json --seeds 1..20 --part 0/2 -o part-0.sqlite
      ejecutar una mitad, en la primera de dos máquinas
  ./netsplit batch scenarios/netsplits/two-halves.json --over 'timeout=2s..4s step 1s' --seeds 1..5 -o timeouts.sqlite
      comparar tres plazos
=== compare
Busca el mejor ajuste: ejecuta cada uno con las mismas semillas y los compara.
Uso: ./netsplit compare ESCENARIO… | RESULTADOS [RESULTADOS] [opciones]

Imprime una recomendación y una tabla que empieza por el mejor ajuste. Decide
primero el daño, y luego sus expectativas, los finales malos y las demás
columnas (docs/guides/compare.md). RESULTADOS es un archivo de `batch`: sus
ejecuciones no se repiten. Con dos archivos así, se muestra qué ha mejorado y
qué ha empeorado. Sin -o no se guardan los resultados. Para los ajustes de un
clúster real, use `review`.

Elegir las ejecuciones
  --over NOMBRE=VALORES   varía un ajuste (se puede repetir). NOMBRE es como en
                          --set. VALORES es una lista (5s,10s), un rango (1s..5s
                          step 1s) o all para todas las alternativas
  --strategies LISTA      varía split-brain.strategy: una lista, o all
  --seeds A..B            usa estas semillas. Por defecto, 1..100
  --set NOMBRE=VALOR      cambia un ajuste en todas las ejecuciones, como en run
                          (se puede repetir)
  --variant NOMBRE        ejecuta esta variante en vez de la base (se puede
                          repetir; base es la base)

Guardar los resultados
  -o, --output ARCHIVO    escribe los resultados en este archivo SQLite. Si
                          existe, el lote continúa

Otras opciones
  --details               imprime también todas las medidas, sus intervalos, los
                          avisos y el método
  --json                  imprime la respuesta y la tabla como JSON
  --minimize MEASURE      indica la fila con el menor valor entre las que
                          cumplen las expectativas
  --columns LISTA         las columnas, separadas por comas: métricas,
                          as-stated, points, took(N), held(N), failed(HISTORIAL)
  --out CARPETA           escribe en esta carpeta table.csv, table.md,
                          table.tex, figure.svg, report.html y plan.json
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  -h, --help              imprime esta página

Las 29 opciones: ./netsplit compare --help --all

Ejemplos
  ./netsplit compare two-halves --over 'timeout=2s..4s step 1s' --seeds 1..20
      tres plazos, veinte semillas cada uno
  ./netsplit compare scenarios/netsplits --seeds 1..5 --cell points
      una matriz de escenarios

Código de salida: 0 comparado, 1 hay una fila sin probar o falla --strict, 2
entrada incorrecta, 4 falló un protocolo
=== compare --all
Busca el mejor ajuste: ejecuta cada uno con las mismas semillas y los compara.
Uso: ./netsplit compare ESCENARIO… | RESULTADOS [RESULTADOS] [opciones]

Imprime una recomendación y una tabla que empieza por el mejor ajuste. Decide
primero el daño, y luego sus expectativas, los finales malos y las demás
columnas (docs/guides/compare.md). RESULTADOS es un archivo de `batch`: sus
ejecuciones no se repiten. Con dos archivos así, se muestra qué ha mejorado y
qué ha empeorado. Sin -o no se guardan los resultados. Para los ajustes de un
clúster real, use `review`.

Elegir las ejecuciones
  --over NOMBRE=VALORES   varía un ajuste (se puede repetir). NOMBRE es como en
                          --set. VALORES es una lista (5s,10s), un rango (1s..5s
                          step 1s) o all para todas las alternativas
  --strategies LISTA      varía split-brain.strategy: una lista, o all
  --seeds A..B            usa estas semillas. Por defecto, 1..100
  --set NOMBRE=VALOR      cambia un ajuste en todas las ejecuciones, como en run
                          (se puede repetir)
  --variant NOMBRE        ejecuta esta variante en vez de la base (se puede
                          repetir; base es la base)
  --plan ARCHIVO          lee un plan en JSON, al que se suman las opciones
  --max-events N          para cada ejecución tras N eventos. Por defecto, 500
                          000 000

Guardar los resultados
  -o, --output ARCHIVO    escribe los resultados en este archivo SQLite. Si
                          existe, el lote continúa
  --force                 empieza de nuevo el archivo de resultados y sustituye
                          archivos que no escribió netsplit
  --renew                 reemplaza el archivo de resultados solo si es de otro
                          plan o de otra versión

Leer los ajustes de un sistema real
  --config ARCHIVO        usa un application.conf o vm.args (repetible)
  --product NOMBRE        la versión que usa: akka-2.5, otp-24, patroni-3.0
  --env NOMBRE=VALOR      una variable de los ajustes de Akka, Pekko o Erlang
                          (repetible)

Otras opciones
  -j, --jobs N            ejecuta N procesos a la vez. Por defecto, uno por
                          núcleo disponible
  -q, --quiet             no muestra el progreso
  --details               imprime también todas las medidas, sus intervalos, los
                          avisos y el método
  --json                  imprime la respuesta y la tabla como JSON
  --strict                con dos archivos de resultados: sale con 1 si un fallo
                          acaba peor
  --minimize MEASURE      indica la fila con el menor valor entre las que
                          cumplen las expectativas
  --columns LISTA         las columnas, separadas por comas: métricas,
                          as-stated, points, took(N), held(N), failed(HISTORIAL)
  --cell MÉTRICA          imprime una matriz de escenarios y ajustes con esta
                          columna en sus celdas
  --x NOMBRE              con --out: dibuja líneas según esta medida, o según un
                          ajuste numérico
  --out CARPETA           escribe en esta carpeta table.csv, table.md,
                          table.tex, figure.svg, report.html y plan.json
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Describir el clúster
  --lease                 hay un servicio de concesiones fuera de las zonas

Elegir los fallos
  --rates ARCHIVO         fallos al año, como en {"crash": 24}

Ejemplos
  ./netsplit compare two-halves --over 'timeout=2s..4s step 1s' --seeds 1..20
      tres plazos, veinte semillas cada uno
  ./netsplit compare scenarios/netsplits --seeds 1..5 --cell points
      una matriz de escenarios

Código de salida: 0 comparado, 1 hay una fila sin probar o falla --strict, 2
entrada incorrecta, 4 falló un protocolo
=== hunt
Halla una ejecución que incumple una expectativa y la reduce a un escenario
pequeño.
Uso: ./netsplit hunt ARCHIVO --break N|CONDICIÓN [opciones]

Cada ejecución tiene su propia semilla y, con --vary, sus propios fallos
aleatorios. El resultado es siempre la ejecución fallida de menor número, sea
cual sea el número de procesos. Después netsplit quita fallos, nodos y tiempo
mientras la expectativa siga incumpliéndose, y escribe el escenario reducido.
Código de salida: 0 si halló una ejecución, 1 si no, 2 si el escenario no prueba
nada. docs/guides/hunt.md explica el método.

Opciones
  --break N|CONDICIÓN     la expectativa que se ha de incumplir: su número o
                          nombre en el archivo, all, invariants o una nueva
                          ("never two-clusters")
  --vary TIPOS            sortea otros lados, nodos y tiempos para los fallos, y
                          añade fallos nuevos: split, pause, crash. storm añade
                          muchos fallos breves; wide-storm añade además resets y
                          cambios de nombre. series, quick-rounds y slow-rounds
                          eligen tipos de tormenta. Con commands, las rondas
                          pueden repetir las órdenes del archivo
  --seed N                sortea otras ejecuciones. Por defecto, 1
  --runs N                como mucho N ejecuciones. Por defecto, 10 000
  --diagram ARCHIVO       dibuja en SVG un diagrama de secuencia con los pasos
                          que llevan al resultado
  -o, --output ARCHIVO    escribe el escenario reducido en ARCHIVO (- es la
                          salida estándar). Por defecto, ESCENARIO.hunt.json en
                          esta carpeta, que no se sobrescribe
  -j, --jobs N            ejecuta N procesos a la vez. Por defecto, uno por
                          núcleo
  -q, --quiet             no muestra el progreso
  --force                 permite sustituir un archivo que no escribió netsplit
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Cambiar la ejecución
  --set NOMBRE=VALOR      cambia un ajuste; se puede repetir. NOMBRE es un param
                          del archivo (size=1MB), un parámetro de un protocolo
                          (heartbeat.timeout=5s, o de un grupo:
                          member/heartbeat.timeout=5s) o un lugar del archivo
                          (/network/loss=1%)
  --variant NOMBRE        ejecuta esta variante del escenario
  --max-events N          se detiene tras N eventos. Por defecto, 500 000 000
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'

Ejemplos
  ./netsplit hunt scenarios/arena/2-2.json --set strategy=auto-down --break 1 --vary split
      hallar la menor partición que forma dos clústeres
  ./netsplit hunt scenarios/netsplits/bridge.json --break "finally writes.acknowledged-lost == 0" --vary split,pause -o lost.json
      hallar particiones y pausas que pierden una escritura
=== list
Busca escenarios, protocolos, fallos y todo lo que puede usar un escenario.
Uso: ./netsplit list [LISTA [PALABRA…]]

Sin LISTA imprime un resumen. LISTA es una de las listas del resumen, o `all`
para todas. Con PALABRA imprime solo las entradas que la contienen. La búsqueda
de escenarios abarca el inglés y el español, las variantes, los protocolos, los
términos habituales de la materia y los nombres de sistemas que tuvieron el
problema.

Opciones
  --names                 imprime solo los nombres, uno por línea
  --details               imprime enteras las descripciones de los escenarios
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit list protocols
      lo que puede ejecutar un nodo
  ./netsplit list scenarios bank
      escenarios sobre un banco
  ./netsplit list scenarios split brain
      por un término de la materia
  ./netsplit list faults
      fallos y otros pasos de una línea de tiempo
  ./netsplit list all gossip
      una palabra en todas las listas

Código de salida: 0 encontrado, 2 nada coincide o no existe esa lista
=== describe
Explica un protocolo, un fallo, un escenario u otro nombre que imprime `list`.
Uso: ./netsplit describe NOMBRE | ESCENARIO

NOMBRE es un protocolo, una estrategia, un verbo de la línea de tiempo, un tipo
de percances, una ley de retardo, un conjunto de zonas, un tipo de expectativa o
`conditions`. De un protocolo se imprimen sus parámetros con valores por defecto
y límites, sus garantías, campos, marcas, órdenes, servicios y mensajes.

Opciones
  --variant NOMBRE        describe esta variante del escenario
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit describe heartbeat      un protocolo
  ./netsplit describe keep-majority  una estrategia contra el cerebro dividido
  ./netsplit describe split          un fallo
  ./netsplit describe conditions     cómo se escriben las condiciones
  ./netsplit describe eventually     un tipo de expectativa
  ./netsplit describe arena/3-2      un escenario

Código de salida: 0 encontrado, 2 nombre desconocido o archivo incorrecto
=== schema
Imprime el JSON Schema de los escenarios, con el que un editor los completa y
comprueba.
Uso: ./netsplit schema > scenario.schema.json

Un escenario nombra el esquema en su primera línea: "$schema":
"../scenario.schema.json". Un esquema no puede expresar todas las reglas. `check
--static` las comprueba todas.

Opciones
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit schema > scenarios/scenario.schema.json  para el editor

Código de salida: 0 impreso, 2 entrada incorrecta
=== new
Crea un escenario, curso, protocolo o estrategia a partir de una plantilla.
Uso: ./netsplit new scenario NOMBRE | course CARPETA | protocol NOMBRE |
       strategy NOMBRE | exercise NOMBRE | lab NOMBRE

Un escenario es un archivo de scenarios/. Un curso es una carpeta con un
course.json. Un protocolo es una carpeta. Una estrategia es un archivo con una
función que decide qué lado sobrevive. Los protocolos y las estrategias traen
una prueba, y la compilación los encuentra sola. En las fuentes de netsplit van
a sim/protocols; en cualquier otro sitio, a protocols/ y strategies/, con un
CMakeLists.txt que compila netsplit con ellos. NOMBRE va en kebab-case. Nunca se
sobrescribe un archivo.

Opciones
  --template NOMBRE       una receta (web, gossip, akka, bottleneck, carts,
                          erlang, raft, rollout, postgres, redis, mnesia), o
                          latidos con un fallo (netsplit, crash, one-way). Por
                          defecto, netsplit. Para un curso, el curso que se
                          copia, como distributed-systems
  --language NOMBRE       python, elixir o java: escribe un programa que no hay
                          que compilar. Por defecto, C++; en un ejercicio,
                          python
  --dir CARPETA           las fuentes de netsplit o un proyecto propio. Por
                          defecto, la carpeta actual
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit new scenario my-split                una partición para modificar
  ./netsplit new scenario my-shop --template web  una aplicación web
  ./netsplit new course my-course                 dos lecciones para modificar
  ./netsplit new protocol my-gossip               40 líneas, prueba y escenario
  ./netsplit new exercise tsae                    o heartbeat, o strategy
  ./netsplit new lab raft                         el esqueleto de una práctica
  ./netsplit new strategy my-rule                 una función y una prueba

Código de salida: 0 creado, 2 nombre incorrecto o un archivo ya existe
=== validate
Compara los resultados del simulador con mediciones publicadas.
Uso: ./netsplit validate [ARCHIVO] [opciones]

Sin ARCHIVO usa las mediciones incluidas. ARCHIVO es una lista JSON de entradas
con id, parameters, metric, value y tolerance. Cada experimento se repite hasta
que su intervalo de confianza del 95 % cabe en un tercio de la tolerancia.
Ctrl-C termina con la tabla hasta ahí. Código de salida: 0 si no falló nada, 1
si falló una entrada.

Opciones
  --only FAMILY,…         usa solo las entradas cuyo id empieza por una de estas
                          palabras
  --quick                 usa solo las familias con experimentos cortos: un
                          minuto en total
  --markdown ARCHIVO      escribe también la tabla en Markdown. En una página
                          existente sustituye solo la tabla entre las marcas
                          <!-- generated: validation --> y <!-- end -->
  -j, --jobs N            ejecuta N procesos a la vez. Por defecto, uno por
                          núcleo
  --force                 permite sustituir un archivo que no escribió netsplit
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit validate --only md1,phi
      dos familias
  ./netsplit validate --quick
      lo que ejecuta la CI
  ./netsplit validate --markdown validation.md
      escribir la tabla entera como página
=== decide
Predice qué lado de un clúster de Akka o Pekko sigue en marcha tras una
partición.
Uso: ./netsplit decide ARCHIVO… [opciones]

ARCHIVO contiene lo que un nodo responde a GET /cluster/members en su puerto de
gestión (por defecto, 8558 en Akka y 7626 en Pekko), o la salida de akka-cluster
cluster-status. Use - para la entrada estándar. Dé un archivo de cada lado: así
el resultado muestra si siguen en marcha los dos o ninguno. Con un solo archivo
se supone que el otro lado está vivo y no está dividido. ARCHIVO también puede
contener una línea "SBR took decision" de un registro, o ser esa línea entre
comillas.

Opciones
  -s, --strategy NOMBRE   la estrategia del clúster: keep-majority,
                          static-quorum, …
  --all                   compara todas las estrategias
  --set NOMBRE=VALOR      cambia un ajuste de la estrategia: quorum-size=3,
                          role=core (se puede repetir)
  --config ARCHIVO        usa un application.conf o vm.args (repetible)
  --product NOMBRE        la versión que usa: akka-2.5, otp-24, patroni-3.0
  --env NOMBRE=VALOR      una variable de los ajustes de Akka, Pekko o Erlang
                          (repetible)
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit decide --strategy keep-majority docs/examples/members/a.json docs/examples/members/c.json
      un archivo de cada lado
  ./netsplit decide --all docs/examples/members/a.json
      todas las estrategias, con un solo archivo
=== review
Revisa los ajustes de Akka, Pekko, Erlang o una base de datos, o los elige.
Uso: ./netsplit review [ARCHIVO…] --nodes N | RESULTADOS [opciones]

netsplit prueba un catálogo de fallos en un modelo de su clúster. Con ARCHIVO,
imprime un veredicto, las líneas que cambiar con sus pasos, y qué mejora y qué
empeora (docs/guides/clusters.md). Sin ARCHIVO, compara las estrategias y
recomienda una. RESULTADOS es un archivo de -o. ARCHIVO es un application.conf,
App.config, vm.args, sys.config, patroni.yml, la salida de patronictl
show-config, repmgr.conf, sentinel.conf o redis.conf, un archivo con opciones
-D, o un YAML que los contenga. Los primeros archivos prevalecen sobre los
siguientes, salvo que el programa tenga su propio orden.

Describir el clúster
  --nodes N               el clúster tiene N miembros, o 2..6
  --members ARCHIVO       toma los miembros de la respuesta de un nodo a GET
                          /cluster/members (- es la entrada estándar)
  --zones LISTA           las zonas de los miembros: 3, o este,oeste, o
                          este=3,oeste=2
  --lease                 hay un servicio de concesiones fuera de las zonas
  --sharding              los miembros usan sharding, y los clientes visitan sus
                          entidades

Solo sin archivo
  --system NOMBRE         postgres, repmgr o redis. Por defecto, pekko, que
                          también vale para Akka

Indicar su objetivo
  --failover MOMENTO      la instancia única o la base de datos debe volver a
                          funcionar en este tiempo
  --longest-pause MOMENTO
                          un miembro debe resistir una pausa así de larga. Si
                          falta, deben ser seguras las de 25s
  --may-lose MOMENTO      un fallo puede costarle a la base de datos las
                          escrituras de este tiempo. Por defecto, 0s

Guardar los resultados
  -o, --output ARCHIVO    escribe los resultados en este archivo SQLite. Si
                          existe, el lote continúa

Otras opciones
  --details               imprime cada riesgo con su orden, y cada clave
  --strict                con ARCHIVO: sale con 1 también por un aviso o un
                          cambio aconsejado
  --out CARPETA           escribe report.html en esta carpeta. Sin ARCHIVO,
                          también las tablas y el gráfico
  --json                  imprime la respuesta como JSON
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  -h, --help              imprime esta página

Las 50 opciones: ./netsplit review --help --all

Ejemplos
  ./netsplit review docs/examples/night/application.conf --nodes 3
      revisa el archivo de un clúster inventado
  ./netsplit review --nodes 3 --zones 3
      elige una estrategia para Akka o Pekko
  ./netsplit review --system redis --nodes 3 --may-lose 15s
      elige los ajustes de Redis y Sentinel

Código de salida: 0 seguro, 1 inseguro o sin veredicto, 2 entrada incorrecta o
sin modelar. Sin archivo: 0 si recomienda un ajuste, y si no, 1
=== review --all
Revisa los ajustes de Akka, Pekko, Erlang o una base de datos, o los elige.
Uso: ./netsplit review [ARCHIVO…] --nodes N | RESULTADOS [opciones]

netsplit prueba un catálogo de fallos en un modelo de su clúster. Con ARCHIVO,
imprime un veredicto, las líneas que cambiar con sus pasos, y qué mejora y qué
empeora (docs/guides/clusters.md). Sin ARCHIVO, compara las estrategias y
recomienda una. RESULTADOS es un archivo de -o. ARCHIVO es un application.conf,
App.config, vm.args, sys.config, patroni.yml, la salida de patronictl
show-config, repmgr.conf, sentinel.conf o redis.conf, un archivo con opciones
-D, o un YAML que los contenga. Los primeros archivos prevalecen sobre los
siguientes, salvo que el programa tenga su propio orden.

Describir el clúster
  --nodes N               el clúster tiene N miembros, o 2..6
  --members ARCHIVO       toma los miembros de la respuesta de un nodo a GET
                          /cluster/members (- es la entrada estándar)
  --zones LISTA           las zonas de los miembros: 3, o este,oeste, o
                          este=3,oeste=2
  --zone NOMBRE=LISTA     con --members: una zona y sus máquinas (se puede
                          repetir)
  --arbiter-zones LISTA   la zona de cada miembro de etcd, centinela o testigo:
                          este,oeste,tercera
  --hosts LISTA           los servidores+árbitros de cada máquina de una base de
                          datos: 2+1,1+1,0+1
  --lease                 hay un servicio de concesiones fuera de las zonas
  --lease-zone NOMBRE     hay un servicio de concesiones en esta zona
  --sharding              los miembros usan sharding, y los clientes visitan sus
                          entidades
  --roles LISTA           con --nodes: los roles, como en core=3,spot=4
  --expendable ROLES      todos los miembros con estos roles pueden irse a la
                          vez
  --discovery TIPO        cómo encuentran los miembros el clúster: bootstrap
                          (por defecto) o seed-nodes
  --seed-nodes N          N miembros son nodos semilla
  --workload TIPO         deployment da direcciones nuevas, y stateful-set las
                          conserva
  --surge N               un despliegue añade N miembros. Por defecto, la cuarta
                          parte
  --min-ready MOMENTO     un despliegue espera este tiempo tras cada pod listo.
                          Eso se logra con un hook preStop, o con
                          minReadySeconds en Kubernetes 1.34 o posterior

Solo sin archivo
  --system NOMBRE         postgres, repmgr o redis. Por defecto, pekko, que
                          también vale para Akka
  --splits LISTA          prueba solo estos fallos, como en
                          crash,zone-cut,role-NOMBRE
  --rates ARCHIVO         fallos al año, como en {"crash": 24}
  --print-faults          imprime el catálogo de fallos, sin ejecutar nada
  --over NOMBRE=VALORES   varía un ajuste (se puede repetir). NOMBRE es como en
                          --set. VALORES es una lista (5s,10s), un rango (1s..5s
                          step 1s) o all para todas las alternativas
  --strategies LISTA      varía split-brain.strategy: una lista, o all
  --set NOMBRE=VALOR      cambia un ajuste en todas las ejecuciones, como en run
                          (se puede repetir)
  --max-events N          para cada ejecución tras N eventos. Por defecto, 500
                          000 000
  --config ARCHIVO        usa un application.conf o vm.args (repetible)

Indicar su objetivo
  --failover MOMENTO      la instancia única o la base de datos debe volver a
                          funcionar en este tiempo
  --longest-pause MOMENTO
                          un miembro debe resistir una pausa así de larga. Si
                          falta, deben ser seguras las de 25s
  --longest-cut MOMENTO   todos los miembros deben resistir un corte así de
                          largo
  --may-lose MOMENTO      un fallo puede costarle a la base de datos las
                          escrituras de este tiempo. Por defecto, 0s

Elegir los fallos
  --faults ARCHIVO        sus propios fallos; véase review --print-faults
  --exhaustive            prueba todos los fallos con todos los ajustes

Leer los ajustes de un sistema real
  -D, --define KEY=VALOR  sustituye una clave, como una opción de la JVM
  --harmless KEYS         estas claves no cambian ningún resultado, aunque
                          netsplit no las conozca o no las modele
  --primary NOMBRE        el primario que se revisa, si Sentinel vigila varios.
                          Por defecto, todos
  --product NOMBRE        la versión que usa: akka-2.5, otp-24, patroni-3.0
  --env NOMBRE=VALOR      una variable de los ajustes de Akka, Pekko o Erlang
                          (repetible)

Elegir las ejecuciones
  --seeds A..B            usa estas semillas. Por defecto, 1..100

Guardar los resultados
  -o, --output ARCHIVO    escribe los resultados en este archivo SQLite. Si
                          existe, el lote continúa
  --force                 empieza de nuevo el archivo de resultados y sustituye
                          archivos que no escribió netsplit
  --renew                 reemplaza el archivo de resultados solo si es de otro
                          plan o de otra versión

Otras opciones
  -j, --jobs N            ejecuta N procesos a la vez. Por defecto, uno por
                          núcleo disponible
  -q, --quiet             no muestra el progreso
  --details               imprime cada riesgo con su orden, y cada clave
  --strict                con ARCHIVO: sale con 1 también por un aviso o un
                          cambio aconsejado
  --out CARPETA           escribe report.html en esta carpeta. Sin ARCHIVO,
                          también las tablas y el gráfico
  --json                  imprime la respuesta como JSON
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit review docs/examples/night/application.conf --nodes 3
      revisa el archivo de un clúster inventado
  ./netsplit review --nodes 3 --zones 3
      elige una estrategia para Akka o Pekko
  ./netsplit review --system redis --nodes 3 --may-lose 15s
      elige los ajustes de Redis y Sentinel

Código de salida: 0 seguro, 1 inseguro o sin veredicto, 2 entrada incorrecta o
sin modelar. Sin archivo: 0 si recomienda un ajuste, y si no, 1
=== replay
Indica el estado de un clúster según sus registros y halla los fallos que
encajan.
Uso: ./netsplit replay ARCHIVO… [opciones]

ARCHIVO es un registro de Akka, Pekko, Akka.NET o Erlang, una carpeta o un
archivo comprimido de registros, o - para la entrada estándar. Un registro puede
ser texto, JSON o CSV. netsplit indica primero los clústeres y las instancias
únicas al final de los registros. Después busca los fallos más sencillos cuya
ejecución da las mismas líneas. Enumera los que encajan y muestra qué ajustes
habrían cambiado el resultado (docs/guides/clusters.md).

Opciones
  --config ARCHIVO        usa un application.conf o vm.args (repetible)
  --nodes N               el clúster tenía N miembros, aunque los registros
                          nombren menos
  --excerpt               a los registros les pueden faltar líneas
  --from MOMENTO          reproduce el primer incidente tras esta hora: 02:10
  --until MOMENTO         omite las líneas posteriores a esta hora
  -o, --output ARCHIVO    escribe un escenario, con las observaciones como
                          expectativas
  --out CARPETA           escribe report.html en esta carpeta
  --details               imprime también cada línea conocida y todos los demás
                          ajustes
  --json                  imprime la respuesta como JSON
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  -h, --help              imprime esta página

Las 20 opciones: ./netsplit replay --help --all

Ejemplos
  ./netsplit replay docs/examples/split --out incident
      los registros de un clúster real de Pekko, con sus ajustes

Código de salida: 0 explicado o sin fallos, 1 nada encaja bien, 2 entrada
incorrecta
=== replay --all
Indica el estado de un clúster según sus registros y halla los fallos que
encajan.
Uso: ./netsplit replay ARCHIVO… [opciones]

ARCHIVO es un registro de Akka, Pekko, Akka.NET o Erlang, una carpeta o un
archivo comprimido de registros, o - para la entrada estándar. Un registro puede
ser texto, JSON o CSV. netsplit indica primero los clústeres y las instancias
únicas al final de los registros. Después busca los fallos más sencillos cuya
ejecución da las mismas líneas. Enumera los que encajan y muestra qué ajustes
habrían cambiado el resultado (docs/guides/clusters.md).

Opciones
  --config ARCHIVO        usa un application.conf o vm.args (repetible)
  --product NOMBRE        la versión que usa: akka-2.5, otp-24, patroni-3.0
  --env NOMBRE=VALOR      una variable de los ajustes de Akka, Pekko o Erlang
                          (repetible)
  --nodes N               el clúster tenía N miembros, aunque los registros
                          nombren menos
  --excerpt               a los registros les pueden faltar líneas
  --clock NOMBRE=MOMENTO  el reloj de este nodo va adelantado ese tiempo:
                          shop-2=-7s (se puede repetir)
  --from MOMENTO          reproduce el primer incidente tras esta hora: 02:10
  --until MOMENTO         omite las líneas posteriores a esta hora
  --ended MOMENTO         la hora a la que terminó el fallo, si ninguna línea la
                          muestra
  -o, --output ARCHIVO    escribe un escenario, con las observaciones como
                          expectativas
  --out CARPETA           escribe report.html en esta carpeta
  --pick N                con -o: escribe la explicación N. Por defecto, 1
  --details               imprime también cada línea conocida y todos los demás
                          ajustes
  --json                  imprime la respuesta como JSON
  -q, --quiet             no muestra el progreso
  --force                 permite sustituir un archivo que no escribió netsplit
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit replay docs/examples/split --out incident
      los registros de un clúster real de Pekko, con sus ajustes

Código de salida: 0 explicado o sin fallos, 1 nada encaja bien, 2 entrada
incorrecta
=== conform
Ejecuta los casos de prueba de una implementación de referencia con el código de
netsplit.
Uso: ./netsplit conform ARCHIVO… [opciones]

ARCHIVO tiene casos de conformidad, como los de docs/examples/conformance: una
lista "cases", cada uno con un "kind", o "sections". La salida cuenta los
resultados por sección y enumera los casos fallidos. Un caso se omite si
netsplit no admite su kind o algo de su contenido. Código de salida: 0 si no
falló ningún caso, 1 si falló alguno.

Opciones
  --skipped               enumera también los casos omitidos, con el motivo
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit conform docs/examples/conformance/sbr-basic.json
      los casos del split brain resolver
=== gui
Uso: ./netsplit gui [opciones] [ESCENARIO]
Ejecuta un escenario en una ventana: mirar, retroceder, cortar y preguntar.

Opciones:
  --at <TIME>          abre la ejecución en ese momento: 45s
  --event <N>          abre la ejecución justo tras el evento N
  --select <NODE>      selecciona ese nodo y muestra su estado
  --pane <NAME>        con --screenshot: dibuja solo ese panel
  --slide <KIND>       con --screenshot: scene, diagram, chart, stops o
                       animation
  --size <WxH>         tamaño de la ventana o imagen en píxeles: 1200x800
  --panes              empieza con todos los paneles. Por defecto, la lección
  --projector          letras grandes y mucho contraste
  --screenshot <FILE>  dibuja la ventana en PNG, SVG o PDF, sin pantalla
  --html <FILE>        escribe la ejecución como página web, que no necesita
                       red
  --force              sustituye un archivo que no escribió netsplit
  --seed <N>           otros números aleatorios. Por defecto, los del archivo
  --set <NAME=VALUE>   cambia un ajuste: heartbeat.timeout=5s
  --variant <NAME>     ejecuta esta variante del escenario
  --beside <RUN>       muestra al lado otra ejecución: una variante, o
                       NOMBRE=VALOR
  --program <CMD>      añade su protocolo o estrategia: 'python3 mine.py'
  --lang <en|es>       idioma. Por defecto, el de LANG
  -h, --help           imprime esta página
  -v, --version        imprime la versión

Argumentos:
  scenario             un nombre, un archivo, - (stdin), un curso, los
                       resultados de un lote, o los ajustes o registros de un
                       clúster. Por defecto, la página de inicio

Ejemplos:
  ./netsplit gui two-halves                   una partición de la red
  ./netsplit gui two-halves --beside patient  dos ejecuciones, una al lado de otra

Código de salida: 0 cerrada, 2 entrada incorrecta
=== page
Convierte escenarios en lecciones para el navegador: mirar, responder, cortar
cables.
Uso: ./netsplit page ESCENARIO…|CURSO -o PÁGINA
       ESCENARIO, CURSO: un nombre, un archivo o una carpeta

Opciones
  -o, --output PÁGINA     la página que se escribe; para varias lecciones o un
                          curso, una carpeta. Por defecto, el nombre del
                          escenario o del curso
  --app                   escribe la aplicación completa: compare, review,
                          replay, todos los escenarios y un curso
  --python                con --app: añade las prácticas en Python. Necesitan un
                          servidor web
  --manual                con --app: añade el manual, con buscador
  --at MOMENTO            abre la lección en ese momento: 45s
  --recorded              escribe una página más pequeña, que reproduce la
                          ejecución sin poder cambiarla
  --engine ARCHIVO        usa este netsplit-engine.js. Por defecto, el de este
                          netsplit
  --force                 permite sustituir un archivo que no escribió netsplit
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Cambiar la ejecución
  --seed N                otros números aleatorios. Por defecto, los del archivo
  --set NOMBRE=VALOR      cambia un ajuste; se puede repetir. NOMBRE es un param
                          del archivo (size=1MB), un parámetro de un protocolo
                          (heartbeat.timeout=5s, o de un grupo:
                          member/heartbeat.timeout=5s) o un lugar del archivo
                          (/network/loss=1%)
  --variant NOMBRE        ejecuta esta variante del escenario
  --max-events N          se detiene tras N eventos. Por defecto, 500 000 000
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'

Ejemplos
  ./netsplit page arena/3-2 -o lesson.html
      un solo archivo, que no necesita red
  ./netsplit page scenarios/lessons scenarios/arena -o course
      una carpeta para un sitio web, con página de inicio
  ./netsplit page distributed-systems -o site
      un curso: lecciones en orden, con resultados y ejercicios

Código de salida: 0 escrito, 2 entrada incorrecta, 4 falló un protocolo
=== course
Sigue un curso: lecciones en orden, con predicciones y ejercicios.
Uso: ./netsplit course [CURSO] [LECCIÓN]
       CURSO: una carpeta con un course.json, o un curso incluido. Por defecto,
       el course.json de la carpeta actual o, si no lo hay, distributed-systems.
       LECCIÓN: un número, un nombre o next

Si no se indica una lección, muestra la lista y marca las que ya ha hecho; con
--answers, guarda sus respuestas a todas ellas. Los comandos gui y page también
aceptan un curso.

Opciones
  --exercise              hace el ejercicio de la lección
  --answers ARCHIVO       guarda sus predicciones en un archivo CSV, para
                          entregarlo
  --name NOMBRE           su nombre, para ese archivo
  --assignment ARCHIVO    rellena su hoja de la tarea y guarda el archivo CSV
                          para entregar
  --restart               borra su progreso en el curso
  --claims                imprime en Markdown las afirmaciones del curso, con
                          sus veredictos y cifras
  --statement N           imprime la afirmación N y mide su cifra
  --notes                 imprime en Markdown las notas para el docente, con
                          todas las respuestas
  --collect CARPETA       cuenta las respuestas que guardaron los estudiantes y
                          las muestra junto a las correctas
  --check                 ejecuta todas las lecciones, ejercicios y cifras, e
                          informa de los errores
  --force                 permite sustituir un archivo que no escribió netsplit
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit course               las lecciones del curso incluido
  ./netsplit course next          continúa donde lo dejó
  ./netsplit course 1 --exercise  el ejercicio de la lección 1

Código de salida: 0 hecho, 1 --check halló un error, 2 entrada errónea, 4 falló
un protocolo
=== lab
Prueba su propio protocolo con las fases de una práctica.
Uso: ./netsplit lab [NOMBRE] [opciones]

NOMBRE es una práctica incluida o una carpeta con un lab.json. Sin --program,
imprime el enunciado. La guía está en docs/es/practicas.md.

Opciones
  --program CMD           su programa: 'python3 mine.py'. Repita la opción para
                          poner debajo su Raft
  --stage N               ejecuta solo esta fase
  --seed N                sortea otras ejecuciones. Por defecto, 1
  --with-check            inicia la comprobación de una práctica no incluida
  -o, --output CARPETA    la carpeta de la ejecución que falla. Por defecto,
                          esta
  -q, --quiet             imprime solo los veredictos y no escribe archivos
  --debug ARCHIVO         repite los eventos de un nodo de la ejecución que
                          falla en un proceso normal, para un depurador
  --node NODO             el nodo de --debug. Por defecto, el que dio la última
                          respuesta del veredicto o tuvo el último evento
  --at MOMENTO            detiene --debug en los eventos del nodo en ese
                          instante. Por defecto, en las operaciones del
                          veredicto o, si no hay, en el último evento
  --json                  imprime como JSON los puntos y los comentarios de cada
                          fase
  --junit ARCHIVO         escribe las fases como XML de JUnit, para un servidor
                          de CI
  --gradescope CARPETA    escribe un corrector automático para Gradescope
  -j, --jobs N            ejecuta N procesos a la vez. Por defecto, uno por
                          núcleo
  --force                 permite sustituir un archivo que no escribió netsplit
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit lab            las prácticas incluidas
  ./netsplit lab broadcast  el enunciado de una

Código de salida: 0 todas las fases superadas, 1 una fase falló o le falta un
programa, 2 entrada errónea
=== assign
Crea una tarea, con números distintos para cada estudiante.
Uso: ./netsplit assign [CURSO] [opciones]

Escribe una hoja para cada estudiante y la clave para `grade`. Una segunda
llamada añade hojas para los estudiantes nuevos. La guía está en
docs/es/calificar.md.

Opciones
  --lessons N,…           obligatoria: las lecciones, como 1,3..5 o por su
                          nombre
  --students ARCHIVO      obligatoria: un nombre por línea, o la hoja de
                          calificaciones de Moodle
  --name-column TÍTULO    la columna de los nombres, por su título o su número.
                          Para dos columnas: Nombre,Apellidos
  -o, --output CARPETA    obligatoria: la carpeta de la tarea
  --secret PALABRA        para pruebas: la misma palabra da las mismas hojas
  -j, --jobs N            ejecuta N procesos a la vez. Por defecto, uno por
                          núcleo
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit assign --lessons 1 --students docs/examples/class/students.txt -o week-1
      la lección 1 del curso incluido

Código de salida: 0 hecho, 2 entrada errónea
=== grade
Califica las respuestas a una tarea o los programas de una práctica.
Uso: ./netsplit grade CARPETA [opciones]

CARPETA contiene los archivos de los estudiantes. También puede ser el archivo
ZIP de Moodle. netsplit repite cada ejecución y no se fía de los veredictos de
los archivos. La guía está en docs/es/calificar.md.

Opciones
  --key ARCHIVO           la clave de `assign`. Por defecto, key.json junto a
                          CARPETA, o aquí
  --lab NOMBRE            califica programas sueltos con esta práctica. CARPETA
                          tiene un archivo o una carpeta por estudiante
  --moodle ARCHIVO        rellena esta hoja de calificaciones y la escribe como
                          moodle.csv
  --student N             imprime solo los motivos de este estudiante; vale
                          también su nombre completo
  --programs              ejecuta los programas de los estudiantes con bwrap
  --no-sandbox            los ejecuta sin bwrap, con acceso a sus archivos y a
                          su red
  -o, --output CARPETA    la carpeta de las calificaciones. Por defecto, la de
                          la clave, o CARPETA-marks para una práctica
  -j, --jobs N            ejecuta N procesos a la vez. Por defecto, uno por
                          núcleo
  --force                 permite sustituir un archivo que no escribió netsplit
  --program CMD           añade su protocolo o estrategia: 'python3 mine.py'
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit grade docs/examples/class/answers -o marks  una clase pequeña

Código de salida: 0 hecho, 2 entrada errónea
=== completion
Imprime el autocompletado para bash o zsh, o la página de manual.
Uso: ./netsplit completion bash|zsh|man

Un netsplit instalado ya tiene los tres. En una copia de las fuentes, o para un
programa propio, sirven estos comandos.

Opciones
  --lang en|es            idioma de la salida. Por defecto, el de LANG
  --color CUÁNDO          colores: auto (por defecto), always o never
  --ascii                 imprime solo caracteres ASCII
  -h, --help              imprime esta página

Ejemplos
  ./netsplit completion bash > netsplit.bash  después: source netsplit.bash
  ./netsplit completion man > netsplit.1      después: man -l netsplit.1

Código de salida: 0 impreso, 2 palabra desconocida
