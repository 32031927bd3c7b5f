/** Texts about choosing pictures by button, drop or paste. */
export const pictures = {
  choose: "Elegir una imagen",
  chooseMany: "Elegir imágenes",
  drop: "o arrastra o pega aquí",
  wrongType: (file: string) => `${file} no es una imagen PNG, JPEG, GIF, WebP ni AVIF.`
}
