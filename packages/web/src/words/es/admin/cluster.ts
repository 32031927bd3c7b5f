/** Texts of the page for the cluster. They load with it (cluster/Texts.ts). */
import type { cluster as english } from "../../en/admin/cluster.ts"
import { counted, type WordsOf } from "../../Grammar.ts"

export const cluster: WordsOf<typeof english> = {
  allWell: "Todo funciona. No hay nada que hacer.",
  tour: "Esta demo se ejecuta en un solo proceso. Para ver tres celdas en marcha, ejecuta esto en una terminal:",
  moreAdvice: (count) => `Más tareas: ${count}`,
  stale: (time) => `El servidor no responde. Esta imagen es de las ${time}.`,
  updated: (time) => `Actualizado a las ${time}`,
  advice: {
    restore_server: (name) => `Restablece ${name}: no responde.`,
    start_runner: "Inicia un runner: no hay ninguno en marcha.",
    check_process: (address) => `Revisa ${address}: está bloqueado o incomunicado. Reinícialo si sigue así.`,
    restore_link: (cell) => `Restablece el enlace con ${cell}. Los cambios esperan hasta que vuelva.`,
    replace_process: (address) => `Sustituye ${address}: ha terminado de forma inesperada.`,
    use_more_cores: "Usa más núcleos: inicia Rookery con --fronts 2.",
    add_runner: "Añade un runner. Recibirá shards en segundos.",
    add_front: "Añade un frontal: los demás están demasiado ocupados.",
    raise_entities: "Aumenta RESIDENT_ENTITIES_MAX o añade un runner: los actores rechazan mensajes.",
    raise_timelines: "Aumenta RESIDENT_TIMELINES_MAX o añade un runner: las cronologías no caben en memoria.",
    raise_graph: "Aumenta GRAPH_MEGABYTES_MAX: los seguimientos no caben en memoria.",
    raise_pool:
      "Aumenta DATABASE_POOL_MAX si a Postgres le sobra CPU. Si no, dale una máquina mayor o añade una celda.",
    add_shards: "Usa más shards: cada runner debería tener al menos cuatro.",
    upgrade_process: (address) => `Revisa ${address}: no informa. Puede que esté bloqueado o sin conexión con NATS.`,
    check_cell: (cell) => `Revisa los frontales de ${cell}: la celda no responde.`,
    upgrade_cell: (cell) => `Revisa ${cell}: no tiene ningún frontal.`
  },
  states: {
    healthy: "Correcto",
    starting: "Arrancando",
    draining: "Vaciándose",
    attention: "Requiere atención",
    not_reporting: "No informa",
    silent: "No responde",
    gone: "Terminado"
  },
  cells: "Celdas",
  cellsHint: "Elige una para ver sus enlaces y su interior",
  cell: (name) => `Celda ${name}`,
  link: {
    between: (one, other) => `Enlace entre ${one} y ${other}:`,
    detour: (from, other) => `Inaccesible desde ${from}; ${other} sí la alcanza`,
    restore: (detour) => `${detour}. Restablece el enlace: los cambios esperan hasta entonces.`,
    lag: "Retraso",
    backlog: "En cola",
    cut: "Cortado"
  },
  parts: "Procesos y servidores",
  process: "Proceso",
  singleHint: "Un solo proceso hace de frontal y de runner: atiende las peticiones y aloja todos los actores.",
  fronts: "Frontales",
  runners: "Runners",
  runner: "Runner",
  shards: "Shards",
  servers: "Servidores",
  splitFrom: (cell, other) => `${cell} se separó de ${other}`,
  sweep: (cell, other) => `Tras la división, ${cell} está borrando los datos de ${other}`,
  frontCount: counted("es", { one: "# frontal", other: "# frontales" }),
  runnerCount: counted("es", { one: "# runner", other: "# runners" }),
  shardCount: counted("es", { one: "# shard", other: "# shards" }),
  followers: counted("es", { one: "# seguidor", other: "# seguidores" }),
  load: "Carga",
  requests: (rate) => `${rate} peticiones/s`,
  commands: (rate) => `${rate} comandos/s`,
  messages: (rate) => `${rate} mensajes/s`,
  activeQueries: (count) => `Consultas activas: ${count}`,
  connections: "Conexiones",
  mapHint: "Cada casilla es un shard, con la marca de su runner.",
  shard: (number) => `Shard ${number}`,
  noRunner: "Sin runner",
  moved: (count) => `Recién movidos: ${count}`,
  withoutRunner: (count) => `Sin runner: ${count}`,
  actors: "Actores",
  actorsHint: "Cuántos hay en memoria y qué hacen",
  actorJobs: {
    author: "Uno por cuenta que está publicando. Guarda las publicaciones en orden y las entrega.",
    postOwner: "Uno por publicación que cambia. Ordena los me gusta, los votos, las ediciones y el borrado.",
    userTimeline: "Uno por lector reciente. Guarda su cronología de inicio y a quién sigue u oculta.",
    session: "Uno por persona conectada. Envía los eventos en vivo a sus frontales."
  },
  timelines: "Cronologías en memoria",
  partOf: (part, whole) => `${part} de ${whole}`,
  deliveries: "Entregas por segundo",
  postgresReads: "Lecturas con Postgres",
  slow: {
    title: "Rutas más lentas",
    hint: "Solicitudes lentas de la última hora. El registro tiene los detalles",
    none: "Ninguna solicitud fue lenta.",
    route: "Ruta",
    requests: "Solicitudes lentas",
    slowest: "La más lenta",
    mostly: "Espera sobre todo a",
    places: { front: "El frontal", postgres: "Postgres", runners: "Runners", cells: "Otras celdas", other: "Otra cosa" }
  },
  pulled: {
    title: "Autores en modo pull",
    hint: "Sus publicaciones se añaden a la cronología al leerla",
    none: "Ninguno. Cada publicación se envía a sus seguidores.",
    unknown: "Se desconoce mientras Postgres no responda.",
    more: (count) => `y ${count} más`
  },
  way: {
    title: "El camino de una publicación",
    hint: "Según los seguidores y shards de hoy. No es un registro de lo ocurrido",
    field: "Enlace o ID de una publicación pública",
    show: "Mostrar",
    newest: "La más reciente",
    notFound: "No existe esa publicación pública.",
    unreachable: "La celda de la publicación no responde.",
    postBy: (name) => `Publicación de ${name}`,
    author: "Su actor Author la guarda",
    group: (name) => `El grupo ${name} la pasa a sus miembros`,
    delivery: "Llega a los seguidores",
    singleProcess: "El único proceso",
    owns: "Es su origen",
    has: "La tiene",
    lacks: "No la tiene",
    modes: {
      push: "Push",
      pull: "Pull",
      both: "Push y pull"
    },
    reasons: {
      few_followers: (limit) => `El pull empieza con ${limit} seguidores.`,
      many_followers: (limit) => `Ha alcanzado el umbral de ${limit} seguidores.`,
      had_many_followers: (limit) => `Tuvo más seguidores, y vuelve al push por debajo de ${limit}.`,
      set_by_operator: "Lo ha fijado un operador.",
      changing: "Está por cambiar entre push y pull."
    }
  }
}
