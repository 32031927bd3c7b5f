/** Texts about messages: posts that only the people in a conversation can read. */
import { counted } from "../Grammar.ts"

export const conversations = {
  requests: (count: string) => `Solicitudes (${count})`,
  empty: "Aún no hay mensajes",
  emptyHint: "Escribe a una persona o a un grupo pequeño. Los mensajes nunca son públicos.",
  write: "Nuevo mensaje",
  writeTo: (name: string) => `Enviar un mensaje a ${name}`,
  unread: "Sin leer",
  withNobody: "Solo tú",
  options: "Opciones",
  markRead: "Marcar como leído",
  markUnread: "Marcar como no leído",
  remove: "Quitar la conversación",
  removeQuestion: "¿Quitar esta conversación de tus mensajes? Los demás la conservan.",
  removed: "Conversación quitada",
  you: "Tú: ",

  // Choosing recipients
  to: "Para",
  find: "Buscar por nombre o nombre de usuario",
  takeOut: (name: string) => `Quitar a ${name}`,
  full: (count: number) => `Una conversación admite hasta ${count} personas más.`,
  nobody: "Elige quién recibe este mensaje.",

  // A conversation
  start: (names: string) => `Aquí empieza tu conversación con ${names}.`,
  notEncrypted: "Los mensajes no tienen cifrado de extremo a extremo.",
  earlier: "Mostrar mensajes anteriores",
  sentEarlier: "Tu mensaje anterior sí se envió. Tus cambios siguen aquí: envíalos también o quítalos.",
  placeholder: "Escribe un mensaje",
  send: "Enviar",
  blocked: (name: string) => `Has bloqueado a ${name}. Quita el bloqueo para escribirle.`,
  unreachable: (name: string) => `No puedes enviar mensajes a ${name}.`,
  leave: "Salir de la conversación",
  leaveQuestion:
    "¿Salir de esta conversación? Se avisará a los demás y no recibirás más mensajes de ella. Puedes volver escribiendo en ella.",
  farewell: "He salido de esta conversación.",
  left: "Saliste de esta conversación",
  leftUntold: "Saliste de esta conversación, pero no se pudo avisar a los demás.",
  rejoin: "Saliste de esta conversación. Escribe un mensaje para volver.",
  gone: counted("es", { one: "1 cuenta no disponible", other: "# cuentas no disponibles" }),
  ended: "Una cuenta de esta conversación no está disponible, así que no admite mensajes nuevos.",
  continue: "Continuar con los demás",

  // People whom the text mentions
  confirm: (names: string) => `¿Enviarlo también a ${names}?`,
  confirmOnly: (names: string) => `¿Enviarlo a ${names}?`,
  confirmHint: "Todas las personas que menciones podrán leer este mensaje.",
  leaveOutHint: "Si no las incluyes, su nombre se envía sin la @.",
  include: (names: string) => `Añadir a ${names} y enviar`,
  leaveOut: (names: string) => `Enviar sin ${names}`,
  keepWriting: "Seguir editando"
}
