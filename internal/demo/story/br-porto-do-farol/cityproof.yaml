# Porto do Farol puts off an assessment, and has missed a pledge.
city: br-porto-do-farol
node: https://porto-do-farol.example
language: pt
country: BR
accountable: Prefeitura de Porto do Farol
contact: data@porto-do-farol.example
stored:
  where: city_cloud
  country: BR
  operator: Prefeitura de Porto do Farol
