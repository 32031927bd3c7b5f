/** Texts about roles, sanctions and appeals. */
import { sanctions as shared } from "@rookery/domain/words/es"

export const sanctions = {
  ...shared,
  hint: "Advertencias, sanciones y apelaciones",
  textNotKept:
    "El texto solo se conserva para publicaciones públicas y no listadas, y solo por un tiempo limitado. Si la publicación fue denunciada, consulta la denuncia.",
  loggedReason: "Motivo en el registro",
  byBatch: "Impuesta por un lote",
  report: "Denuncia",
  sanctions: "Sanciones",
  sanction: "Advertir o restringir",
  sanctionOf: (name: string) => `Advertir o restringir a ${name}`,
  moderate: "Moderar",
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
  resolveAll: "Resolver todas las denuncias abiertas sobre esta cuenta",
  appealsTab: "Apelaciones",
  noAppeals: "No hay apelaciones pendientes",
  approve: "Aceptar la apelación",
  postStaysDeleted: "La publicación sigue eliminada.",
  approveHint: "Se levantará la sanción.",
  reject: "Rechazar la apelación",
  staff: "Roles",
  addressStaysBlocked: "Tu dirección de correo no servirá para registrarse aquí de nuevo.",
  staffHint: "Quién modera y administra",
  username: "Nombre de usuario",
  role: "Rol",
  member: "Miembro",
  rename: "Cambiar el nombre",
  newUsername: "Nuevo nombre de usuario",
  renameHint:
    "El nombre anterior queda reservado y sigue sirviendo para iniciar sesión. La persona recibirá una notificación.",
  redirectOldNames: "Los nombres anteriores llevan a esta cuenta",
  setRole: "Asignar el rol",
  rights: {
    moderator: "Atiende denuncias y apelaciones, elimina publicaciones y sanciona a miembros.",
    admin: "Además nombra y sanciona a quienes moderan, redacta normas y elimina cuentas suspendidas.",
    owner: "Además cambia los ajustes del servidor y asigna cualquier rol. No puede quitar este rol a otra persona."
  }
}
