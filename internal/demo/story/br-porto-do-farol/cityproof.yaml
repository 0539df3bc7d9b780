# Porto do Farol puts off an assessment, and has missed a pledge.
city: br-porto-do-farol
node: https://porto-do-farol.example
language: pt
country: BR
accountable: Prefeitura de Porto do Farol
contact: data@porto-do-farol.example
stored: city_cloud BR, Prefeitura de Porto do Farol
