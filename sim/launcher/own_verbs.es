Instala los paquetes que faltan, recompila netsplit si hace falta y lo ejecuta.

  ./netsplit gui [ESCENARIO]      ejecuta un escenario en una ventana
  ./netsplit page ESCENARIO… -o PÁGINA
                                  escribe lecciones para cualquier navegador
  ./netsplit notebook [NOMBRE]    ejecuta un estudio de notebooks/ y dibuja sus
                                  gráficas. Sin NOMBRE: enumera los estudios
  ./netsplit setup [PAQUETE…]     instala los paquetes de desarrollo, o PAQUETE…
                                  Herramientas: g++, cmake, nodejs, emscripten
  ./netsplit build [PRESET]       compila netsplit, o un preset de
                                  CMakePresets.json. Por defecto, release
  ./netsplit build test           compila, con avisos, todo lo que prueba la
                                  integración continua
  ./netsplit test --acceptance    contrasta el programa con ejecuciones y
                                  medidas guardadas. Solo compila el programa
  ./netsplit test [CARPETA…]      compila y ejecuta las pruebas rápidas, o las
                                  de tests/CARPETA
  ./netsplit test --slow [CARPETA…]
                                  ejecuta las pruebas lentas, con la ventana y
                                  el navegador
  ./netsplit test -R NOMBRE       ejecuta las pruebas cuyo nombre coincide con
                                  esa expresión regular. Admite las demás
                                  opciones de ctest: -N enumera las pruebas
  ./netsplit test --write [CARPETA…]
                                  guarda la salida actual en NOMBRE_test.txt
  ./netsplit test --all [GRUPO…]  ejecuta todo lo que aún no se ha superado, o
                                  el GRUPO: sanitizers, sweeps, web, packages,
                                  tools. El grupo release hay que nombrarlo
  ./netsplit test --all --status  enumera los grupos y su último commit correcto
  ./netsplit asan [CARPETA…]      ejecuta las pruebas con AddressSanitizer y
                                  UndefinedBehaviorSanitizer
  ./netsplit bench [ARG…]         mide el rendimiento. ARG: --filter NOMBRE,
                                  --rounds N, --json ARCHIVO
  ./netsplit bench --page [--write]
                                  mide las ejecuciones de la página sobre
                                  rendimiento. --write: guarda allí las medidas
  ./netsplit bench window         mide la ventana
  ./netsplit bench build [NOMBRE…]
                                  mide el tiempo de procesador de compilar todo
                                  o los protocolos NOMBRE…
  ./netsplit fmt [--check]        da formato al código. --check: solo enumera
                                  los archivos que lo necesitan
  ./netsplit tidy [ARCHIVO…]      pasa clang-tidy a ARCHIVO… Por defecto, a todo
  ./netsplit tidy --new [--write] ejecuta el análisis estático de la integración
                                  continua. --write: anota el commit analizado
  ./netsplit package              crea paquetes Debian en build/package
  ./netsplit package --portable [--engine ARCHIVO]
                                  crea un paquete para Linux con glibc 2.28 o
                                  posterior. ARCHIVO: un netsplit-engine.js
  ./netsplit clean                borra todo lo compilado

  NETSPLIT_NO_APT=1               no instala ni descarga; enumera lo que falta
  NETSPLIT_BUILD_DIR=DIR          compila en DIR. Por defecto, en build/
  CMAKE_BUILD_PARALLEL_LEVEL=N    usa N compiladores a la vez. Por defecto, uno
                                  por núcleo y por cada 2 GB de memoria libre

Los demás comandos son los del simulador.
