for(let e of document.querySelectorAll("[data-invitation]"))e instanceof HTMLAnchorElement?e.hash=location.hash:e.value||=location.hash.slice(1);
