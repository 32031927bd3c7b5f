/** Texts of the dialogs that mute, block or report a person, or keep a note about them. */
export const personDialogs = {
  muteHint: (name: string) => `Ya no verás lo que publique ${name}. No se enterará.`,
  muteFor: "¿Por cuánto tiempo?",
  muteTimes: { 0: "Hasta que lo cambie", 3600: "1 hora", 86400: "1 día", 604800: "1 semana", 2592000: "30 días" },
  muteNotifications: "Ocultar también sus notificaciones",
  blockHint: (name: string) =>
    `${name} ya no podrá seguirte, escribirte ni leer lo que publicas con su sesión iniciada. Tampoco verás lo que publique.`,
  blockGroupHint: (name: string) =>
    `Saldrás de ${name} si eres miembro. No verás sus publicaciones y el grupo no podrá invitarte.`,
  noteHint: "Solo la ves tú.",

  reportWhy: "¿Qué ocurre?",
  reportReasons: { spam: "Es spam", legal: "Es ilegal", other: "Otra cosa" },
  reportReasonHints: {
    spam: "Publicidad, cuentas falsas o respuestas repetidas",
    legal: "Crees que infringe la ley",
    other: "Insultos, amenazas o cualquier otra cosa que deba ver el equipo de moderación"
  },
  reportPosts: "¿En qué publicaciones se ve?",
  reportPostsHint: "Elige todas las que quieras, o ninguna.",
  reportComment: "¿Qué debería saber el equipo de moderación?",
  reportSend: "Enviar denuncia",
  reportNext: "Siguiente",
  reportSent: "Gracias. El equipo de moderación lo revisará.",
  reportAfter: (name: string) => `Mientras tanto, puedes silenciar o bloquear a ${name}.`
}
