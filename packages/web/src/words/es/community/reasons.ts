/** Why a post is shown. */
import type { AreaTexts } from "../../en.ts"

export const reasons: AreaTexts["reasons"] = {
  whyOwn: "Lo escribiste tú.",
  whyFollow: (name: string) => `Sigues a ${name}.`,
  whyRepost: (name: string) => `Sigues a ${name}, que lo republicó.`,
  whyOwnRepost: "Lo republicaste tú.",
  whyFeed: (name: string) => `Sigues el canal «${name}».`,
  whyTag: (tag: string) => `Sigues el hashtag #${tag}.`,
  whyTagPage: (tag: string) => `Tiene el hashtag #${tag}.`,
  whyList: (name: string) => `${name} está en esta lista.`,
  whyPublic: "Esta página muestra las publicaciones públicas más recientes de todo el mundo.",
  whyPopular: "Mucha gente habla de ello ahora.",
  whyCommunity: "Es popular entre personas que siguen a gente cercana a ti.",
  whySearch: "Coincide con tu búsqueda.",
  whyBookmark: "Lo añadiste a marcadores.",
  whyLike: "Te gusta.",
  whyProfile: (name: string) => `Abriste el perfil de ${name}.`,
  whyThread: "Es parte de la conversación que abriste.",
  whyUnknown: "Está en la página que abriste."
}
