var c=[{start:`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>Cityproof</title>
<style>
body { max-width: 44rem; margin: auto; padding: 1rem; background: #fff; color: #15211f; font: 1.0625rem/1.5 system-ui, sans-serif; }
section { padding-block: .8rem; border-block-start: 1px solid #6b7974; }
h2, p { margin: 0; font-size: 1em; }
</style>
<main>
<h1>Cityproof</h1>
<section lang="en">
<h2>This file shows nothing until you check it.</h2>
<p>Find the site of the city’s register yourself, and follow no link from the sender. Open “Check a receipt” at the foot of any page, and drop this file there. Nothing is uploaded. There you can read and print what the file proves. Believe only that answer. That page also offers verifier.html, which checks without a network.</p>
</section>
<section lang="nl">
<h2>Dit bestand toont niets totdat u het controleert.</h2>
<p>Zoek zelf de site van het register van de gemeente, en volg geen link van de afzender. Open ‘Controleer een bewijs’ onderaan een pagina en sleep dit bestand daarheen. Er wordt niets verstuurd. Daar kunt u lezen en afdrukken wat het bestand bewijst. Geloof alleen dat antwoord. Die pagina biedt ook verifier.html, dat zonder netwerk controleert.</p>
</section>
<section lang="fr">
<h2>Ce fichier ne montre rien tant que vous ne l’avez pas vérifié.</h2>
<p>Trouvez vous-même le site du registre de la ville, sans suivre de lien de l’expéditeur. Ouvrez « Vérifier un reçu » en bas de page et déposez-y ce fichier. Rien n’est envoyé. Vous pourrez y lire et imprimer ce que le fichier prouve. Ne croyez que cette réponse. Cette page propose aussi verifier.html, qui vérifie sans réseau.</p>
</section>
<section lang="es">
<h2>Este archivo no muestra nada hasta que usted lo compruebe.</h2>
<p>Busque por su cuenta el sitio del registro de la ciudad, sin seguir ningún enlace del remitente. Abra «Comprobar un recibo» al pie de cualquier página y suelte allí este archivo. No se envía nada. Allí puede leer e imprimir lo que el archivo prueba. Crea solo esa respuesta. Esa página ofrece también verifier.html, que comprueba sin red.</p>
</section>
<section lang="ar" dir="rtl">
<h2>لا يعرض هذا الملف شيئًا حتى تتحقق منه.</h2>
<p>ابحث بنفسك عن موقع سجل المدينة، ولا تتبع أي رابط من المرسل. افتح «تحقَّق من إيصال» في أسفل أي صفحة، وأفلِت هذا الملف هناك. لا يُرفع شيء. هناك يمكنك قراءة ما يثبته الملف وطباعته. لا تصدّق إلا تلك الإجابة. وتتيح تلك الصفحة أيضًا verifier.html الذي يتحقق بلا شبكة.</p>
</section>
<section lang="ja">
<h2>このファイルは、検証するまで何も表示しません。</h2>
<p>送り主からのリンクは使わず、都市の登録簿のサイトを自分で探してください。ページ下部の「受領証を検証」を開き、このファイルをドロップしてください。何もアップロードされません。そこで、ファイルが証明する内容を読んだり印刷したりできます。その結果だけを信じてください。そのページでは、ネットワークなしで検証できる verifier.html も入手できます。</p>
</section>
<section lang="ko">
<h2>이 파일은 검증하기 전에는 아무것도 보여 주지 않습니다.</h2>
<p>보낸 사람의 링크를 따라가지 말고 도시의 등록부 사이트를 직접 찾으세요. 맨 아래의 ‘확인증 검증’ 페이지를 열고 이 파일을 끌어다 놓으세요. 아무것도 업로드되지 않습니다. 그곳에서 파일이 증명하는 내용을 읽고 인쇄할 수 있습니다. 그 결과만 믿으세요. 그 페이지에서는 네트워크 없이 검증하는 verifier.html도 받을 수 있습니다.</p>
</section>
<section lang="zh">
<h2>此文件在验证之前不显示任何内容。</h2>
<p>请自行找到该城市登记册的网站，不要使用发送者给出的链接。打开页面底部的“验证回执”，把此文件拖进去。不会上传任何内容。在那里可以阅读并打印此文件所证明的内容。请只相信那里的结果。该页面还提供无需联网即可验证的 verifier.html。</p>
</section>
<section><code>cityproof verify FILE.html</code></section>
</main>
<script type="application/json" id="proof-file">`,end:"<\/script>"}];var h=new TextEncoder;var m=2n**63n-1n;function p(t){let e=c.at(-1);return`${e.start}${JSON.stringify(t).replaceAll("<","\\u003c")}${e.end}
`}async function $(t,e,i,s){let o=s.map(async r=>({name:r.name,text:new TextDecoder().decode(r.file),date:await a(`${t}/api/v1/receipts/${e}/${r.index}.tlog-proof`)}));return p({keys:i,receipts:await Promise.all(o),dates:await d(t,e,i,s)})}async function d(t,e,i,s){let{signed:o}=JSON.parse(i);if(!(o?.cityproof.witnesses_since>1))return;let r=await Promise.all(Array.from({length:o.version-1},(n,f)=>a(`${t}/roots/${f+1}.json`))),u=await Promise.all(s.map(n=>a(`${t}/api/v1/receipts/${e}/${n.index}.dates`)));return{roots:r.filter(n=>n!==void 0),proofs:Object.assign({},...u.map(n=>n&&JSON.parse(n).proofs))}}async function a(t){let e=await fetch(t);if(e.ok)return e.text();if(e.status!==404)throw new Error(e.statusText)}export{$ as proofFile};
