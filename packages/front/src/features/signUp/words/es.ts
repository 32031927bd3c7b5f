import type { SignUpWords } from "./en.ts"

export const es: SignUpWords = {
  invited: "Has recibido una invitación.",
  byApproval: "Un moderador revisa cada cuenta nueva antes de que pueda usarse.",
  reason: "¿Por qué quieres unirte?",
  rules: "Normas",
  terms: "Condiciones del servicio",
  privacy: "Política de privacidad",
  agreement: "He leído lo anterior y lo acepto",
  byInvitation: "Necesitas una invitación",
  badInvitation: "Esta invitación ya no es válida",
  askForInvitation: "Pide un enlace de invitación a un miembro o a quienes administran este servidor.",
  blockedNetwork: "No puedes registrarte desde esta red",
  blockedNetworkHint: "Quienes administran este servidor la han bloqueado.",
  blockedEmail: "Esta dirección no se puede usar aquí.",
  sentTo: (email) => `Hemos enviado un enlace a ${email}. Ábrelo para confirmar tu dirección.`,
  sendAgain: "Volver a enviar el enlace",
  confirm: "Confirma tu dirección de correo",
  confirmButton: "Confirmar",
  pending: "Tu cuenta está pendiente de aprobación",
  pendingHint: "Podrás iniciar sesión cuando un moderador la apruebe. Inténtalo más tarde.",
  pendingMailHint: "Te enviaremos un correo cuando un moderador haya decidido.",
  ready: "Tu cuenta está lista",
  changed: "Tu dirección de correo ha cambiado",
  taken: "Otra cuenta usa esta dirección",
  expiredHint: "Ya se ha usado o tiene más de un día. Inicia sesión para continuar.",
  greeting: (username) => `Hola, ${username}:`,
  mails: {
    "confirm-address": (server) => [
      `Confirma tu dirección para ${server}`,
      `Se ha indicado esta dirección para tu cuenta en ${server}. Si no has sido tú, ignora este correo. Para confirmarla, abre este enlace en el plazo de un día:`
    ],
    "address-changes": (server) => [
      `Se está cambiando tu dirección en ${server}`,
      `Alguien ha indicado una nueva dirección de correo para tu cuenta en ${server}. Si no has sido tú, cambia ahora tu contraseña y escribe a:`
    ],
    approved: (server) => [
      `Te damos la bienvenida a ${server}`,
      `Tu cuenta en ${server} ha sido aprobada. Ya puedes iniciar sesión:`
    ],
    rejected: (server) => [
      `Tu solicitud en ${server}`,
      `Los moderadores de ${server} no han aceptado tu solicitud y tu cuenta se eliminará. Si tienes preguntas, escribe a:`
    ],
    "applications-wait": (server) => [
      `Alguien quiere unirse a ${server}`,
      `Una cuenta nueva en ${server} espera aprobación. No recibirás más correos hasta que la cola se haya vaciado.`
    ]
  }
}
