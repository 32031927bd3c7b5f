/** Texts about notifications. */
import { counted } from "../Grammar.ts"

const others = counted("es", { one: "1 persona más", other: "# más" })
const people = counted("es", { one: "1 persona", other: "# personas" })

export const notified = {
  whoAndOthers: (name: string, count: number) => `${name} y ${others(count)}`,
  what: {
    favourite: (who: string, count: number) => `A ${who} ${count === 1 ? "le" : "les"} gusta tu publicación`,
    reblog: (who: string, count: number) => `${who} ${count === 1 ? "republicó" : "republicaron"} tu publicación`,
    follow: (who: string, count: number) => `${who} ahora te ${count === 1 ? "sigue" : "siguen"}`,
    follow_request: (who: string, count: number) => `${who} ${count === 1 ? "quiere" : "quieren"} seguirte`,
    mention: (who: string) => `${who} te mencionó`,
    update: (who: string) => `${who} editó una publicación que republicaste`,
    status: (who: string) => `${who} publicó algo`,
    quote: (who: string) => `${who} citó tu publicación`,
    quoted_update: (who: string) => `${who} editó una publicación que citaste`,
    poll: () => "Terminó una encuesta"
  },
  reacted: (who: string, emoji: string) => `${who} reaccionó con ${emoji} a tu publicación`,
  replies: counted("es", { one: "# respuesta a tu publicación", other: "# respuestas a tu publicación" }),
  fromApp: (name: string) => `Aviso de ${name}`,
  review: {
    "review.pending": "Tu publicación espera la aprobación de un moderador",
    "review.approval": "Un moderador aprobó tu publicación",
    "review.rejection": "Un moderador rechazó tu publicación"
  },
  notPublished: "No se pudo publicar tu publicación",
  failure: {
    kept: "No se publicó. Se eliminará 30 días después de su fecha, salvo que elijas otra.",
    account_locked: "Tu cuenta estaba congelada o suspendida.",
    parent_deleted: "Se eliminó la publicación a la que responde.",
    reply_refused: "Ya no puedes responder en este hilo.",
    quote_refused: "Ya no puedes citar esta publicación.",
    group_refused: "Ya no puedes publicar en este grupo.",
    unclear_audience: "El texto empieza con el nombre de un grupo privado.",
    keyword_refused: "Esta publicación contiene una palabra que las reglas del servidor no permiten.",
    too_many_held: "Esta publicación necesita aprobación y ya hay demasiadas en espera. Inténtalo más tarde.",
    attachment_gone: "Falta un adjunto.",
    unreachable: "El servidor no pudo comprobar quién puede responder a la publicación o citarla.",
    restored: "El servidor se restauró desde una copia de seguridad. Comprueba si la publicación ya apareció.",
    unknown: "Se desconoce el motivo."
  },
  show: { all: "Todo", mentions: "Menciones", likes: "Me gusta", reposts: "Republicado", follows: "Seguidores" },
  fresh: "Nuevas notificaciones",
  emptyTitle: "Aún no hay nada",
  empty: {
    all: "Cuando alguien te responda o te siga, o le guste algo tuyo, lo verás aquí.",
    mentions: "Cuando alguien te responda o te mencione, lo verás aquí.",
    likes: "Cuando a alguien le guste algo tuyo, lo verás aquí.",
    reposts: "Cuando alguien republique algo tuyo, lo verás aquí.",
    follows: "Cuando alguien te siga, lo verás aquí."
  },
  firstPost: "Escribir una publicación",

  // Requests
  safety: {
    title: "Modo seguro",
    until: (time: string) => `El modo seguro está activado hasta el ${time}`,
    hint:
      "Solo el equipo y las personas que sigues pueden responderte, citarte, enviarte mensajes o notificarte. Las notificaciones y los mensajes de los demás se filtran, incluidos los no leídos y los del último día.",
    day: "Activar por un día",
    week: "Activar por una semana",
    off: "Desactivar"
  },
  bulk: {
    selectAll: "Seleccionar todo",
    selectNone: "Quitar la selección",
    accept: (count: number) => `Aceptar (${count})`,
    dismiss: (count: number) => `Descartar (${count})`,
    block: (count: number) => `Bloquear (${count})`,
    question: (count: number) =>
      `¿Bloquear a ${people(count)}? Las cuentas bloqueadas no pueden seguirte ni escribirte.`
  },
  requestsTitle: "Notificaciones filtradas",
  requestsWaiting: (count: number) => `De ${people(count)} que quizá no conozcas`,
  requestsEmpty: "No hay nadie esperando",
  requestsEmptyHint: "Las notificaciones de personas que quizá no conozcas esperan aquí, si así lo quieres.",
  messageRequests: "Solicitudes de mensajes",
  messageRequestsEmpty: "No hay solicitudes de mensajes",
  requestsSettings: "Elegir qué se filtra",
  count: counted("es", { one: "# notificación", other: "# notificaciones" }),
  accept: "Aceptar",
  dismiss: "Descartar",
  accepted: (name: string) => `Ahora recibes notificaciones de ${name}`
}
