/** The Spanish texts about sanctions that both the server and the web app show. */
export const texts = {
  kinds: {
    none: { title: "Advertencia", effect: "La cuenta funciona como antes." },
    sensitive: {
      title: "Archivos marcados como sensibles",
      effect: "Las imágenes y los vídeos de la cuenta se ocultan tras un aviso."
    },
    silence: {
      title: "Cuenta limitada",
      effect:
        "Solo sus seguidores ven las publicaciones de la cuenta en cronologías, hilos y búsquedas. Para seguir a alguien necesita aprobación."
    },
    disable: {
      title: "Cuenta congelada",
      effect: "La cuenta no se puede usar. Su perfil y sus publicaciones siguen visibles."
    },
    suspend: {
      title: "Cuenta suspendida",
      effect: "La cuenta no se puede usar, y su perfil y sus publicaciones están ocultos."
    }
  },
  appeals: {
    pending: "La apelación espera una decisión",
    approved: "La apelación fue aceptada",
    rejected: "La apelación fue rechazada"
  },
  title: "Estado de la cuenta",
  none: "No hay advertencias ni sanciones",
  until: (time: string) => `Hasta el ${time}`,
  forGood: "Sin fecha de fin",
  ended: "Finalizada",
  lifted: "Levantada",
  rules: "Normas afectadas:",
  appealLabel: "¿Por qué debería levantarse? Puedes apelar una vez.",
  appeal: "Enviar apelación"
}
