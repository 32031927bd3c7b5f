/** Texts of the page for the cluster. They load with it (cluster/Texts.ts). */
import type { cluster as english } from "../../en/admin/cluster.ts"
import { counted, type WordsOf } from "../../Grammar.ts"

export const cluster: WordsOf<typeof english> = {
  allWell: "Alles läuft. Es gibt nichts zu tun.",
  tour: "Diese Demo läuft in einem Prozess. Um drei Zellen bei der Arbeit zu sehen, führe dies in einem Terminal aus:",
  moreAdvice: (count) => `Weitere Aufgaben: ${count}`,
  stale: (time) => `Der Server antwortet nicht. Dieses Bild ist von ${time}.`,
  updated: (time) => `Stand: ${time}`,
  advice: {
    restore_server: (name) => `Bring ${name} wieder zum Laufen: Es antwortet nicht.`,
    start_runner: "Starte einen Runner: Es läuft keiner.",
    check_process: (address) =>
      `Prüfe ${address}: Der Prozess hängt oder ist nicht erreichbar. Starte ihn neu, wenn das so bleibt.`,
    restore_link: (cell) => `Stelle die Verbindung zu ${cell} wieder her. Änderungen warten so lange.`,
    replace_process: (address) => `Ersetze ${address}: Der Prozess wurde unerwartet beendet.`,
    use_more_cores: "Nutze mehr Kerne: Starte Rookery mit --fronts 2.",
    add_runner: "Füge einen Runner hinzu. Shards wechseln binnen Sekunden zu ihm.",
    add_front: "Füge ein Front hinzu: Die anderen sind zu stark ausgelastet.",
    raise_entities: "Erhöhe RESIDENT_ENTITIES_MAX oder füge einen Runner hinzu: Aktoren lehnen Nachrichten ab.",
    raise_timelines:
      "Erhöhe RESIDENT_TIMELINES_MAX oder füge einen Runner hinzu: Die Timelines passen nicht in den Speicher.",
    raise_graph: "Erhöhe GRAPH_MEGABYTES_MAX: Die Folgebeziehungen passen nicht in den Speicher.",
    raise_pool:
      "Erhöhe DATABASE_POOL_MAX, wenn Postgres noch CPU frei hat. Gib ihm sonst eine größere Maschine oder füge eine Zelle hinzu.",
    add_shards: "Nutze mehr Shards: Jeder Runner sollte mindestens vier haben.",
    upgrade_process: (address) =>
      `Prüfe ${address}: Der Prozess liefert keine Daten. Vielleicht hängt er, oder er ist nicht mit NATS verbunden.`,
    check_cell: (cell) => `Prüfe die Fronts von ${cell}: Die Zelle antwortet nicht.`,
    upgrade_cell: (cell) => `Prüfe ${cell}: Dort läuft kein Front.`
  },
  states: {
    healthy: "In Ordnung",
    starting: "Startet",
    draining: "Wird geleert",
    attention: "Bitte prüfen",
    not_reporting: "Keine Daten",
    silent: "Antwortet nicht",
    gone: "Beendet"
  },
  cells: "Zellen",
  cellsHint: "Wähle eine, um ihre Verbindungen und ihr Inneres zu sehen",
  cell: (name) => `Zelle ${name}`,
  link: {
    between: (one, other) => `Verbindung zwischen ${one} und ${other}:`,
    detour: (from, other) => `Von ${from} nicht erreichbar; ${other} erreicht sie`,
    restore: (detour) => `${detour}. Stelle die Verbindung wieder her: Änderungen warten so lange.`,
    lag: "Verzug",
    backlog: "Rückstau",
    cut: "Getrennt"
  },
  parts: "Prozesse und Server",
  process: "Prozess",
  singleHint: "Ein Prozess ist Front und Runner zugleich: Er beantwortet die Anfragen und beherbergt alle Aktoren.",
  fronts: "Fronts",
  runners: "Runner",
  runner: "Runner",
  shards: "Shards",
  servers: "Server",
  splitFrom: (cell, other) => `${cell} wurde von ${other} abgeteilt`,
  sweep: (cell, other) => `Nach der Teilung löscht ${cell} die Daten von ${other}`,
  frontCount: counted("de", { one: "# Front", other: "# Fronts" }),
  runnerCount: counted("de", { other: "# Runner" }),
  shardCount: counted("de", { one: "# Shard", other: "# Shards" }),
  followers: counted("de", { other: "# Follower" }),
  load: "Last",
  requests: (rate) => `${rate} Anfragen/s`,
  commands: (rate) => `${rate} Befehle/s`,
  messages: (rate) => `${rate} Nachrichten/s`,
  activeQueries: (count) => `Laufende Abfragen: ${count}`,
  connections: "Verbindungen",
  mapHint: "Jedes Feld ist ein Shard, markiert wie sein Runner.",
  shard: (number) => `Shard ${number}`,
  noRunner: "Kein Runner",
  moved: (count) => `Gerade gewechselt: ${count}`,
  withoutRunner: (count) => `Ohne Runner: ${count}`,
  actors: "Aktoren",
  actorsHint: "Wie viele im Speicher sind und was sie tun",
  actorJobs: {
    author: "Einer je Konto, das gerade schreibt. Er speichert die Beiträge der Reihe nach und stellt sie zu.",
    postOwner: "Einer je Beitrag, der sich ändert. Er ordnet „Gefällt mir“, Stimmen, Bearbeitungen und das Löschen.",
    userTimeline:
      "Einer je Person, die kürzlich gelesen hat. Er hält ihre Timeline und wem sie folgt oder wen sie ausblendet.",
    session: "Einer je Person, die online ist. Er schickt Live-Ereignisse an ihre Fronts."
  },
  timelines: "Timelines im Speicher",
  partOf: (part, whole) => `${part} von ${whole}`,
  deliveries: "Zustellungen pro Sekunde",
  postgresReads: "Abrufe mit Postgres",
  slow: {
    title: "Langsamste Routen",
    hint: "Langsame Anfragen der letzten Stunde. Die Details stehen im Log",
    none: "Keine Anfrage war langsam.",
    route: "Route",
    requests: "Langsame Anfragen",
    slowest: "Langsamste",
    mostly: "Wartet meist auf",
    places: { front: "Front", postgres: "Postgres", runners: "Runner", cells: "Andere Zellen", other: "Etwas anderes" }
  },
  pulled: {
    title: "Autoren mit Pull",
    hint: "Ihre Beiträge kommen erst beim Lesen in eine Timeline",
    none: "Keine. Jeder Beitrag wird seinen Followern per Push zugestellt.",
    unknown: "Unbekannt, solange Postgres nicht antwortet.",
    more: (count) => `und ${count} weitere`
  },
  way: {
    title: "Der Weg eines Beitrags",
    hint: "Nach den heutigen Followern und Shards. Es ist kein Protokoll des Geschehenen",
    field: "Link oder ID eines öffentlichen Beitrags",
    show: "Anzeigen",
    newest: "Neuester Beitrag",
    notFound: "Es gibt keinen solchen öffentlichen Beitrag.",
    unreachable: "Die Zelle des Beitrags antwortet nicht.",
    postBy: (name) => `Beitrag von ${name}`,
    author: "Sein Aktor Author speichert ihn",
    group: (name) => `Die Gruppe ${name} gibt ihn an ihre Mitglieder weiter`,
    delivery: "Er erreicht die Follower",
    singleProcess: "Der einzige Prozess",
    owns: "Besitzt den Beitrag",
    has: "Hat den Beitrag",
    lacks: "Hat ihn nicht",
    modes: {
      push: "Push",
      pull: "Pull",
      both: "Push und Pull"
    },
    reasons: {
      few_followers: (limit) => `Pull beginnt bei ${limit} Followern.`,
      many_followers: (limit) => `Die Schwelle von ${limit} Followern ist erreicht.`,
      had_many_followers: (limit) => `Es waren einmal mehr Follower. Unter ${limit} gilt wieder Push.`,
      set_by_operator: "Das wurde von Hand festgelegt.",
      changing: "Der Wechsel zwischen Push und Pull steht an."
    }
  }
}
