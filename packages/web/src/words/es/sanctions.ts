/** Texts about roles, sanctions and appeals. */
export const sanctions = {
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
  appeal: "Enviar apelación",
  hint: "Advertencias, sanciones y apelaciones",
  post: (number: string) => `Publicación ${number}`,
  report: "Denuncia",
  sanctions: "Sanciones",
  sanction: "Advertir o restringir",
  sanctionOf: (name: string) => `Advertir o restringir a ${name}`,
  open: "Abrir en moderación",
  action: "Medida",
  duration: "Duración",
  message: "Mensaje para la persona",
  imposed: (name: string) => `Hecho. Se avisará a ${name}.`,
  impose: {
    none: "Advertir",
    sensitive: "Marcar archivos como sensibles",
    silence: "Limitar",
    disable: "Congelar",
    suspend: "Suspender"
  },
  lift: {
    unsensitive: "Dejar de marcar los archivos",
    unsilence: "Levantar la limitación",
    enable: "Descongelar",
    unsuspend: "Levantar la suspensión"
  },
  deleteAccount: "Eliminar la cuenta",
  deleteAccountHint: "Se eliminarán la cuenta y todas sus publicaciones. No se puede deshacer.",
  appealsTab: "Apelaciones",
  noAppeals: "No hay apelaciones pendientes",
  approve: "Aceptar la apelación",
  approveHint: "Se levantará la sanción.",
  reject: "Rechazar la apelación",
  staff: "Roles",
  staffHint: "Quién modera y administra",
  username: "Nombre de usuario",
  role: "Rol",
  member: "Miembro",
  setRole: "Asignar el rol",
  rights: {
    moderator: "Atiende denuncias y apelaciones, elimina publicaciones y sanciona a miembros.",
    admin: "Además nombra y sanciona a quienes moderan, redacta normas y elimina cuentas suspendidas.",
    owner: "Además cambia los ajustes del servidor y asigna cualquier rol. No puede quitar este rol a otra persona."
  }
}
