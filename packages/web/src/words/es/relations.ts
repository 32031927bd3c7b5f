/** Texts about other people: follows, mutes, blocks, notes and reports. */
import { counted } from "../Grammar.ts"

const others = counted("es", { one: "1 persona más", other: "# más" })

export const relations = {
  // Sugerencias
  suggestions: "A quién seguir",
  moreSuggestions: "Más personas",
  follows: "Sigue a las mismas personas que tú",
  sameTags: "Escribe sobre tus hashtags",
  popular: "Popular aquí",
  featuredHere: "Recomendado por este servidor",
  dismiss: (name: string) => `No sugerir a ${name}`,
  connectedThrough: (names: ReadonlyArray<string>) => `Os conectan ${new Intl.ListFormat("es").format(names)}`,

  noFollowers: (name: string) => `Aún nadie sigue a ${name}`,
  noFollowing: (name: string) => `${name} aún no sigue a nadie`,
  hidden: (name: string) => `${name} no muestra esta lista`,
  familiar: (names: ReadonlyArray<string>, count: number) =>
    `${new Intl.ListFormat("es").format(count === 0 ? names : [...names, others(count)])} ${
      names.length + count === 1 ? "sigue" : "siguen"
    } esta cuenta`,

  // Follow requests
  requests: "Solicitudes de seguimiento",
  requestsCount: counted("es", { one: "1 solicitud de seguimiento", other: "# solicitudes de seguimiento" }),
  noRequests: "No hay nadie esperando",
  noRequestsHint: "Si apruebas a tus seguidores, aquí aparecerá quien te lo pida.",
  accept: "Aceptar",
  reject: "Rechazar",
  rejected: "Solicitud rechazada",

  // Menu of a person
  options: (name: string) => `Opciones para ${name}`,
  notify: "Avisarme cuando publique",
  notNotify: "No avisarme cuando publique",
  hideReposts: "Ocultar lo que republique",
  showReposts: "Mostrar lo que republique",
  feature: "Destacar en mi perfil",
  notFeature: "Quitar de mi perfil",
  addToList: "Añadir a una lista",
  note: "Escribir una nota privada",
  editNote: "Editar la nota privada",
  share: "Copiar enlace",
  copied: "Enlace copiado",
  removeFollower: "Quitar de mis seguidores",
  mute: (name: string) => `Silenciar a ${name}`,
  unmute: (name: string) => `Dejar de silenciar a ${name}`,
  block: (name: string) => `Bloquear a ${name}`,
  unblock: (name: string) => `Desbloquear a ${name}`,
  unmuteNow: "No silenciar",
  mutedUntil: (when: string) => `Hasta el ${when}`,
  unblockNow: "Desbloquear",
  report: (name: string) => `Denunciar a ${name}`,
  undo: "Deshacer",
  done: {
    muted: (name: string) => `Ya no verás lo que publique ${name}`,
    unmuted: (name: string) => `Vuelves a ver lo que publica ${name}`,
    blocked: (name: string) => `Has bloqueado a ${name}`,
    unblocked: (name: string) => `Has desbloqueado a ${name}`,
    removed: (name: string) => `${name} ya no te sigue`,
    notify: (name: string) => `Te avisaremos cuando ${name} publique algo`
  },

  // The menu at one's own picture
  you: (name: string) => `${name}: tus páginas y cuentas`,
  switchTo: (name: string) => `Cambiar a ${name}`,
  addAccount: "Añadir una cuenta",
  logOutOf: (name: string) => `Cerrar la sesión de @${name}`,

  // Dialogs have more texts in personDialogs.ts.
  muteNow: "Silenciar",
  blockNow: "Bloquear",
  noteAbout: (name: string) => `Nota sobre ${name}`,
  myNote: "Mi nota",
  muted: "En silencio"
}
