/** Texts about importing one's data. */
import { counted } from "../Grammar.ts"

const number = counted("es", { other: "#" })

export const transfer = {
  title: "Importar",
  hint:
    "Elige un archivo exportado de Rookery o Mastodon: seguidos, bloqueos, silenciados, listas, marcadores o me gusta. También sirven los archivos de Rookery con hashtags, notas y filtros. Verás qué va a pasar antes de que cambie nada.",
  choose: "Elegir archivo",
  contents: {
    follows: "Es una lista de personas seguidas, con sus ajustes de republicaciones, notificaciones e idiomas.",
    mutes: "Es una lista de personas silenciadas.",
    followers: "Es una lista de seguidores. Tienen que seguirte por su cuenta, pero tú puedes seguirlos.",
    people: "Es una lista de personas.",
    lists: "Son listas y sus miembros.",
    posts: "Es una lista de publicaciones.",
    hashtags: "Son hashtags seguidos.",
    notes: "Son notas privadas sobre personas. Las notas que ya tienes se conservan.",
    filters: "Son filtros."
  },
  question: "¿Qué quieres hacer?",
  actions: {
    follow: counted("es", { one: "Seguir a # cuenta", other: "Seguir a # cuentas" }),
    block: counted("es", { one: "Bloquear a # cuenta", other: "Bloquear a # cuentas" }),
    mute: counted("es", { one: "Silenciar a # cuenta", other: "Silenciar a # cuentas" }),
    list: counted("es", { one: "Añadir a # cuenta a listas", other: "Añadir a # cuentas a listas" }),
    bookmark: counted("es", { one: "Añadir # marcador", other: "Añadir # marcadores" }),
    like: counted("es", { one: "Dar me gusta a # publicación", other: "Dar me gusta a # publicaciones" }),
    hashtag: counted("es", { one: "Seguir # hashtag", other: "Seguir # hashtags" }),
    note: counted("es", { one: "Añadir # nota", other: "Añadir # notas" }),
    filter: counted("es", { one: "Añadir # filtro", other: "Añadir # filtros" })
  },
  effects: {
    block: "Al bloquear a estas personas, dejarás de seguirlas y dejarán de seguirte.",
    like: "Los autores recibirán una notificación de tus me gusta."
  },
  lists: "Listas",
  encoding: "Codificación (elige otra si el texto se ve mal)",
  andMore: counted("es", { other: "y # más" }),
  elsewhere: counted("es", {
    one: "# entrada es de otro servidor y se omitirá.",
    other: "# entradas son de otros servidores y se omitirán."
  }),
  unread: counted("es", {
    one: "# línea no se puede leer y se omitirá:",
    other: "# líneas no se pueden leer y se omitirán:"
  }),
  line: counted("es", { other: "Línea #:" }),
  running: "Importando. Mantén abierta esta página.",
  waiting: "El servidor pide una pausa de hasta cinco minutos. Mantén abierta esta página.",
  stop: "Detener",
  done: (done: number, total: number) => `Importados: ${number(done)} de ${number(total)}.`,
  missing: counted("es", { one: "# no se encontró en este servidor.", other: "# no se encontraron en este servidor." }),
  refused: counted("es", { one: "# no se aceptó.", other: "# no se aceptaron." }),
  unfinished: {
    limited: "Has alcanzado el límite de hoy. Continúa mañana con el mismo archivo.",
    stopped: "Detenido. Elige el mismo archivo para continuar.",
    failed: "La importación se interrumpió. Elige el mismo archivo para continuar."
  },
  openQuote: counted("es", {
    other: "Hay unas comillas sin cerrar en la línea #. Corrígelo y vuelve a elegir el archivo."
  }),
  otherJson: {
    posts: "Este archivo contiene tus publicaciones. Las publicaciones no se pueden importar.",
    profile: "Este archivo contiene tu perfil. No se puede importar: complétalo en Ajustes → Perfil.",
    other:
      "Este archivo JSON no se puede importar. Se admiten los de me gusta, marcadores, filtros, hashtags seguidos y notas."
  },
  unusable: {
    encoding:
      "Este archivo no es texto en la codificación elegida. Elige la codificación con la que se guardó. Si es una hoja de cálculo, guárdala como CSV (UTF-8). Si es un archivo ZIP, descomprímelo.",
    damaged:
      "Este archivo está marcado como Unicode, pero contiene caracteres no válidos. Corrígelos en un editor de texto y guárdalo como UTF-8.",
    notText: "No es un archivo de texto legible. Guárdalo como CSV (UTF-8).",
    tooLarge: "Este archivo ocupa más de 10 MB. Divídelo en archivos más pequeños.",
    json: "Este archivo está dañado: no es un JSON completo y válido. Descárgalo de nuevo.",
    domains: "Es una lista de dominios. Este servidor no se conecta con otros, así que no hay ninguno que bloquear.",
    nothing: "Este archivo no tiene nada que importar en este servidor."
  }
}
