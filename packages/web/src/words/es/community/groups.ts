/** Texts about groups. */
import type { AreaTexts } from "../../en.ts"
import { counted } from "../../Grammar.ts"

export const groups: AreaTexts["groups"] = {
  mine: "Mis grupos",
  directory: "Buscar grupos",
  search: "Buscar grupos por nombre",
  searchPosts: "Buscar publicaciones de este grupo",
  noneMine: "Aún no estás en ningún grupo",
  none: "Aún no hay grupos",
  hint: "Un grupo reúne las publicaciones de una clase, un equipo o un club.",
  create: "Nuevo grupo",
  createNow: "Crear grupo",
  mayNotCreate: "No puedes crear un grupo en este servidor",
  memberCount: counted("es", { one: "# miembro", other: "# miembros" }),
  unread: counted("es", { one: "# publicación sin leer", other: "# publicaciones sin leer" }),

  name: "Nombre",
  username: "Nombre de usuario",
  usernameHint: "Letras, cifras y guiones bajos. No se puede cambiar después.",
  description: "Descripción",
  seenByAll: "Cualquiera puede ver el nombre, la descripción y las reglas, incluso de un grupo privado.",
  whoReads: "Quién puede leerlo",
  staysSo: "Esto no se puede cambiar después.",
  visibility: {
    public: "Grupo público",
    private: "Grupo privado"
  },
  visibilityHints: {
    public: "Quien pueda leer este servidor puede leer sus publicaciones.",
    private: "Solo los miembros pueden leer sus publicaciones, incluidas las anteriores."
  },
  whoJoins: "Quién puede unirse",
  joining: {
    open: "Cualquiera puede unirse",
    approval: "Los moderadores aprueban a los nuevos miembros",
    invitation: "Solo con invitación"
  },
  discoverable: "Mostrarlo en el directorio",

  join: "Unirse",
  ask: "Solicitar unirse",
  withdraw: "Retirar solicitud",
  accept: "Aceptar",
  decline: "Rechazar",
  states: {
    invited: "Tienes una invitación",
    requested: "Pendiente de aprobación",
    banned: "Tienes prohibida la entrada a este grupo"
  },
  leave: "Salir del grupo",
  leaveQuestion: (name) => `¿Salir de ${name}? Tus publicaciones se quedan en el grupo.`,
  choices: "Tus ajustes",
  home: "Mostrar sus publicaciones en Inicio",
  notify: "Avisarme de nuevas publicaciones",
  members: "Miembros",
  roles: {
    member: "Miembro",
    moderator: "Moderador",
    owner: "Propietario del grupo"
  },
  repliesAtLeast: counted("es", { one: "Al menos # respuesta", other: "Al menos # respuestas" }),
  noPosts: "Aún no hay publicaciones",
  closed: "Este grupo es privado",
  closedHint: "Solo los miembros ven sus publicaciones y quién está en él.",
  ownPosts: "Tus publicaciones en este grupo",
  ownPostsHint: "Los miembros aún pueden leerlas. Puedes eliminarlas aquí.",

  writeIn: "Escribe al grupo",
  audience: {
    public: (name) => `Publicas en ${name}. Cualquiera puede verlo.`,
    private: (name) => `Solo los miembros de ${name} pueden verlo.`
  },
  membersOnly: {
    seenByAll:
      "Todos los miembros de este servidor pueden ver el nombre, la descripción y las reglas, incluso de un grupo privado.",
    audience: { public: (name) => `Publicas en ${name}. Todos los miembros de este servidor pueden verlo.` },
    readers: {
      public: "Todos los miembros de este servidor pueden verlo.",
      unlisted: "Todos los miembros de este servidor pueden verlo, pero no aparece en las cronologías públicas."
    }
  },
  readers: {
    public: "Cualquiera puede verlo.",
    unlisted: "Cualquiera puede verlo, pero no aparece en las cronologías públicas.",
    private: "Solo tus seguidores y las personas que menciones pueden verlo.",
    direct: "Solo las personas que menciones pueden verlo.",
    comment: "Solo quienes pueden ver la publicación original pueden ver esto.",
    only_me: "Solo tú puedes ver esto."
  },
  gone: "Este grupo no está disponible.",
  goneName: "Grupo no disponible",
  unclear: (name) => `${name} es un grupo privado. Para publicar allí, empieza con su nombre. Si no, quita la @.`,
  joinFirst: (name) => `Solo los miembros pueden publicar en ${name}.`,
  otherGroup: (name) => `Esta publicación no puede ir a ${name}. No la empieces con ese nombre.`,

  notified: {
    "group.invitation": (group, who) => `${who} te invitó a ${group}`,
    "group.request": (group, who, count) => `${who} ${count === 1 ? "pidió" : "pidieron"} unirse a ${group}`,
    "group.approval": (group) => `Se aprobó tu solicitud para unirte a ${group}`,
    "group.owner": (group) => `Ahora eres propietario de ${group}`,
    "group.moderator": (group) => `Ahora moderas ${group}`,
    "group.removal": (group) => `Te quitaron de ${group}`,
    "group.post_removal": (group) => `Un moderador eliminó tu publicación en ${group}`
  },
  seeInvitation: "Ver invitación",
  seeRequests: "Ver solicitudes",

  manage: "Gestionar grupo",
  tabs: {
    requests: "Solicitudes",
    invitations: "Invitaciones",
    bans: "Vetos",
    reports: "Denuncias"
  },
  empty: {
    requests: "Nadie espera para unirse",
    invitations: "No hay invitaciones pendientes",
    bans: "No hay nadie vetado",
    reports: "No hay denuncias abiertas"
  },
  find: {
    invitations: "Buscar personas para invitar",
    bans: "Buscar personas para vetar"
  },
  requestsWaiting: "Hay solicitudes para unirse",
  reportsWaiting: "Hay denuncias abiertas",
  link: {
    title: "Enlace para unirse",
    hint: "Quien tenga el enlace o su código QR puede unirse sin pedirlo.",
    newcomers: {
      admitted: "Quien lo tenga puede unirse y crear una cuenta para ello.",
      approval:
        "Quien lo tenga puede unirse. Las cuentas nuevas esperan la aprobación de los moderadores del servidor.",
      refused: "Quien lo tenga y ya tenga una cuenta aquí puede unirse. No crea cuentas."
    },
    end: "Desactivar enlace",
    dependsOn: (name) => `Solo funciona mientras ${name} sea moderador o propietario de este grupo.`,
    endsWithRole:
      "El enlace para unirse al grupo y su código QR dejarán de funcionar, porque el enlace termina con el rol de quien lo creó. Otro moderador o propietario puede crear uno nuevo.",
    endQuestion:
      "¿Desactivar este enlace? Dejará de funcionar, igual que su código QR. Quienes ya se unieron se quedan.",
    paused: "No funciona por ahora",
    invalid: "Este enlace ya no funciona",
    invalidHint: "Pide uno nuevo a los moderadores del grupo."
  },
  personal: {
    isFor: (name) => `Esta invitación es para ${name}`,
    forOther: "Esta invitación es para otra dirección de correo",
    loggedInAs: (name) =>
      `Has iniciado sesión como ${name}. Si la invitación es tuya y esta cuenta no, cierra antes la sesión.`,
    logOut: "Cerrar sesión y continuar",
    isMine: (name) => `Es para mí: unirme como ${name}`,
    question: (name) =>
      `¿Unirte como ${name}? El enlace solo funciona una vez, así que hazlo solo si la invitación es para ti.`
  },
  invitePeople: "Invitar a personas",
  invite: "Invitar",
  invited: (name) => `Has invitado a ${name}`,
  uninvite: "Retirar",
  admit: "Aprobar",
  reject: "Rechazar",
  appoint: {
    member: "Dejar como miembro",
    moderator: "Nombrar moderador",
    owner: "Nombrar propietario del grupo"
  },
  ownerQuestion: (name) =>
    `¿Nombrar propietario a ${name}? Los propietarios pueden cambiar tu rol y eliminar el grupo.`,
  remove: "Quitar del grupo",
  removeQuestion: (name) => `¿Quitar a ${name} del grupo? Sus publicaciones se quedan.`,
  ban: "Vetar",
  banQuestion: (name) =>
    `¿Vetar a ${name}? Saldrá del grupo y sus publicaciones dejarán de estar fijadas. No podrá volver ni participar hasta que levantes el veto.`,
  unban: "Levantar veto",
  pin: "Fijar en el grupo",
  unpin: "Desfijar del grupo",
  pinned: "Fijada en el grupo",
  important: {
    title: "Publicación importante",
    list: (count) => `Publicaciones importantes (${count})`,
    gotIt: "Entendido",
    gotItHint: "Los moderadores ven tu confirmación",
    confirmed: "Confirmado",
    mark: "Marcar como importante",
    question:
      "Se avisa aquí a todos los miembros. Solo reciben push y correo si sus ajustes lo permiten, y el correo suele estar desactivado. La publicación se fija y queda arriba para cada miembro hasta que pulse «Entendido». Verás quién no lo ha hecho.",
    notify: "Avisar a todos",
    marked: "Marcada como importante",
    unmark: "Desmarcar como importante",
    unmarked: "Ya no es importante. Sigue fijada.",
    waiting: "Sin confirmar",
    waitingCount: (waiting, asked) => `Sin confirmar: ${waiting} de ${asked}`,
    everyone: "Todos han confirmado",
    more: "Mostrar más"
  },
  removePost: "Eliminar del grupo",
  reportAbout: (name) => `Denuncia sobre ${name}`,
  reportsHint: "Los moderadores del servidor también reciben estas denuncias. No ves quién las envió.",
  postsGone: "Las publicaciones denunciadas se han eliminado.",
  resolve: "Marcar como resuelta",
  delete: "Eliminar grupo",
  deleteQuestion: (name) => `¿Eliminar ${name} con las publicaciones de todos sus miembros? No se puede deshacer.`,
  typeName: (name) => `Para confirmar, escribe el nombre del grupo: ${name}`,

  staffHint: "Todos los grupos y quién puede crearlos",
  whoCreates: "Quién puede crear grupos",
  creators: {
    member: "Todos",
    moderator: "Moderadores o superior",
    admin: "Administradores y propietarios del servidor",
    owner: "Solo propietarios del servidor"
  },
  read: "Leer publicaciones",
  readingIsLogged: "Este grupo es privado. El registro de moderación anota que lo has leído.",
  actingIsLogged:
    "Estás aquí como equipo del servidor. El registro de moderación anota tus cambios y lo que lees de un grupo privado.",
  invitedTo: "Los nuevos miembros se unen a estos grupos"
}
