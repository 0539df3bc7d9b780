addEventListener("click",t=>{t.detail>1&&t.target instanceof Element&&t.target.closest("form button")&&t.preventDefault()});
